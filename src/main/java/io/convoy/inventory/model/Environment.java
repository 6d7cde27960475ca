package io.convoy.inventory.model;

import java.util.Locale;

/** The deployment environment of a cluster, which indicates how critical it is. */
public enum Environment {
    PRODUCTION,
    STAGING,
    DEVELOPMENT;

    /** Reads {@code production}, {@code staging} or {@code development}, in any case. */
    public static Environment parse(String text) {
        return ValueSyntax.parseEnum(Environment.class, "an environment", text);
    }

    /** Returns the lower-case name that files and the API use. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
