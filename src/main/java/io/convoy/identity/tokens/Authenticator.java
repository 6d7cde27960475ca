package io.convoy.identity.tokens;

import io.convoy.identity.oidc.ProviderTokenVerifier;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;

/**
 * Finds the user or program (the holder) that a credential identifies. A credential is a Convoy token, a token of the
 * identity provider or the key of a console session.
 */
@ApplicationScoped
public class Authenticator {
    private final TokenHolders holders;
    private final UnknownTokenLimiter unknownTokens;
    private final ConsoleSessions tokenSessions;
    private final ProviderSessions providerSessions;
    private final ProviderTokenVerifier providerTokens;
    private final ProviderUsers providerUsers;

    Authenticator(
            TokenHolders holders,
            UnknownTokenLimiter unknownTokens,
            ConsoleSessions tokenSessions,
            ProviderSessions providerSessions,
            ProviderTokenVerifier providerTokens,
            ProviderUsers providerUsers) {
        this.holders = holders;
        this.unknownTokens = unknownTokens;
        this.tokenSessions = tokenSessions;
        this.providerSessions = providerSessions;
        this.providerTokens = providerTokens;
        this.providerUsers = providerUsers;
    }

    /**
     * Returns whether a bearer token is in the server's tokens file or has the format of a Convoy or identity provider
     * token. This method does not block.
     */
    public boolean isWellFormed(String token) {
        return holders.isInFile(token) || TokenText.parse(token).isPresent() || providerTokens.isProviderToken(token);
    }

    /**
     * Returns the credential's holder; empty if the credential is unknown or no longer valid.
     *
     * @param address the client's address, by which {@link UnknownTokenLimiter} counts failed attempts
     * @throws SignInException if a token of the identity provider is refused
     */
    public Optional<TokenHolder> findHolder(Credential credential, String address) {
        String secret = credential.secret();
        if (credential.kind() == Credential.Kind.SESSION_KEY) {
            return providerSessions.findHolder(secret).or(() -> tokenSessions.findHolder(secret));
        }
        if (holders.isInFile(secret)) {
            return holders.findInFile(secret);
        }
        return providerTokens.isProviderToken(secret)
                ? Optional.of(providerUsers.requireHolder(providerTokens.verifyAccessToken(secret)))
                : TokenText.parse(secret).flatMap(token -> unknownTokens.findHolder(token, address));
    }
}
