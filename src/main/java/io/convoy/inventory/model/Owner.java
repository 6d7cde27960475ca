package io.convoy.inventory.model;

import java.util.Optional;

/** The team that owns a cluster, and how to contact it. */
public record Owner(Optional<String> team, Optional<String> contact) {

    public static final Owner UNKNOWN = new Owner(Optional.empty(), Optional.empty());

    public Owner {
        team = stripToNonEmpty(team);
        contact = stripToNonEmpty(contact);
    }

    private static Optional<String> stripToNonEmpty(Optional<String> text) {
        return text.map(String::strip).filter(stripped -> !stripped.isEmpty());
    }
}
