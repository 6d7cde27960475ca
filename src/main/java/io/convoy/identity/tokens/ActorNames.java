package io.convoy.identity.tokens;

import java.util.regex.Pattern;

/** Validates the names of the users and programs that call the API. */
public final class ActorNames {

    public static final String SYNTAX_DESCRIPTION = "letters, digits and . _ @ + -, at most 64";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._@+-]{1,64}");

    private ActorNames() {}

    public static boolean isValid(String name) {
        return NAME.matcher(name).matches();
    }
}
