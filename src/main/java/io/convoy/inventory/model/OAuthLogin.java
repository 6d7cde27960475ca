package io.convoy.inventory.model;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The OAuth 2.0 client credentials grant with which Convoy obtains tokens for a Kafka cluster. The client's id and
 * secret are the cluster's {@code credentials}.
 *
 * @param scope the space-separated scopes to request
 * @param trustStore the certificates for verifying the token endpoint; if empty, Java's default trust store is used
 */
public record OAuthLogin(String tokenUrl, Optional<String> scope, Optional<KafkaSecurity.Store> trustStore) {

    /** Excludes a user, a query and commas: the URL appears in plans, and in a comma-separated system property. */
    private static final Pattern URL_SYNTAX = Pattern.compile("https?://[A-Za-z0-9.:\\[\\]-]+(/[A-Za-z0-9._~%/-]*)?");

    private static final Pattern SCOPE_SYNTAX = Pattern.compile("[A-Za-z0-9._:/@ -]+");

    public OAuthLogin {
        requireTokenUrl(tokenUrl);
        scope.ifPresent(OAuthLogin::requireScope);
    }

    public static String requireTokenUrl(String text) {
        if (!URL_SYNTAX.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "The token endpoint is a URL such as https://login.example.com/token, without user, password or query");
        }
        return text;
    }

    public static String requireScope(String text) {
        if (!SCOPE_SYNTAX.matcher(text).matches()) {
            throw new IllegalArgumentException(Quoted.of(text)
                    + " is not a scope: use letters, digits and . _ : / @ -, with spaces between scopes");
        }
        return text;
    }
}
