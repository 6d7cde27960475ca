package io.convoy.identity.directory;

import java.util.Locale;

/** The kinds of entry that an identity provider can provision in Convoy's user directory. */
public enum EntryKind {
    USER,
    GROUP;

    /** Returns the kind as it appears in messages and audit entries. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
