package io.convoy.program.model;

import io.convoy.inventory.model.Plurals;
import io.convoy.program.selection.DurationModel;
import io.convoy.program.selection.Subject;

/** The quantity that a limit counts. */
public enum Measure {
    CLUSTERS("cluster", "clusters"),
    NODES("node", "nodes"),
    BYTES_PER_SECOND("byte per second", "bytes per second"),
    PAST_RETURN("cluster past the point of no return", "clusters past the point of no return");

    private final String one;
    private final String many;

    Measure(String one, String many) {
        this.one = one;
        this.many = many;
    }

    /** Formats an amount with its unit, for example {@code 3 clusters}. */
    String words(long number) {
        return Plurals.format(number, one, many);
    }

    /** Returns the amount that one migrating cluster uses before its point of no return. */
    public long taken(Subject subject, DurationModel pace) {
        return switch (this) {
            case CLUSTERS -> 1;
            case NODES -> subject.nodes();
            case BYTES_PER_SECOND -> subject.nodes() * pace.nodeRate();
            case PAST_RETURN -> 0;
        };
    }

    @Override
    public String toString() {
        return many;
    }
}
