package io.convoy.identity.directory;

import java.util.Locale;

/** The two kinds of entry in the directory. */
public enum EntryKind {
    USER,
    GROUP;

    /** Returns the kind as it appears in messages and audit entries. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
