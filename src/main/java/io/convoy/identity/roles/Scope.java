package io.convoy.identity.roles;

import java.util.regex.Pattern;

/**
 * The part of the fleet to which a role applies: {@code *}, {@code tenant:NAME}, {@code environment:NAME} or {@code
 * wave:NAME}.
 */
public record Scope(String value) {

    private static final Pattern SYNTAX = Pattern.compile("\\*|(tenant|environment|wave):[^\\p{Cntrl}]{1,100}");

    public static final Scope EVERYTHING = new Scope("*");

    public Scope {
        if (!isValid(value)) {
            throw new IllegalArgumentException(
                    "A role is bound to *, tenant:NAME, environment:NAME or wave:NAME, as in operator@environment:staging");
        }
    }

    static boolean isValid(String text) {
        return SYNTAX.matcher(text).matches();
    }

    boolean covers(FleetLocation location) {
        return equals(EVERYTHING) || location.scopes().contains(value);
    }

    @Override
    public String toString() {
        return value;
    }
}
