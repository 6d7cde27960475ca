package io.convoy.notify.outbox;

import java.util.Locale;

/** The state of a notice's delivery. */
public enum NoticeState {
    /** The notice waits for its digest or for another attempt, or is being sent. */
    WAITING,
    SENT,
    /** The notice became obsolete before it was sent, or an operator discarded it. */
    WITHDRAWN,
    /** The recipient had no address. */
    UNROUTABLE;

    public String label() {
        return name().charAt(0) + name().substring(1).toLowerCase(Locale.ROOT);
    }
}
