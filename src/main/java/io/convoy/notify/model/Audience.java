package io.convoy.notify.model;

import java.util.Locale;

/** Determines how much a message may reveal. */
public enum Audience {
    /** The readers may learn about every cluster, and get the reasons and comments that operators wrote. */
    OPERATORS,
    /** The readers learn only about the selected clusters, and get no text that could mention another one. */
    CUSTOMERS;

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
