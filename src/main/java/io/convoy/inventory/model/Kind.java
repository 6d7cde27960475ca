package io.convoy.inventory.model;

import java.util.Locale;

/** The software that a cluster runs. */
public enum Kind {
    CASSANDRA,
    KAFKA;

    /** Reads {@code cassandra} or {@code kafka}, in any case. */
    public static Kind parse(String text) {
        return Words.oneOf(Kind.class, "a kind of cluster", text);
    }

    /** Returns the lower-case name that files and the API use. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
