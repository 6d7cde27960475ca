package io.convoy.identity.roles;

/** A role for a part of the fleet, written {@code operator@environment:staging}, or {@code operator} for all of it. */
public record Grant(Role role, Scope scope) {

    public static Grant parse(String text) {
        int separatorIndex = text.indexOf('@');
        return separatorIndex < 0
                ? new Grant(Role.parse(text), Scope.EVERYTHING)
                : new Grant(
                        Role.parse(text.substring(0, separatorIndex)), new Scope(text.substring(separatorIndex + 1)));
    }

    @Override
    public String toString() {
        return scope.equals(Scope.EVERYTHING) ? role.word() : role.word() + "@" + scope;
    }
}
