package io.convoy.history.past;

import io.convoy.base.ByteSize;
import java.util.Optional;

/**
 * One concurrency limit in the recorded program.
 *
 * @param onlyValue if present, the only value of the dimension to which the limit applies
 */
public record LimitThen(String dimension, Optional<String> only, Measured measured, long most) {

    /** The quantity that a limit counts. */
    public enum Measured {
        CLUSTERS,
        NODES,
        BYTES_PER_SECOND,
        PAST_RETURN
    }

    public boolean governs(String value) {
        return only.isEmpty() || only.get().equals(value);
    }

    /** Returns how much of the limit a cluster consumes when it starts. */
    public long takenBy(SubjectThen subject, long nodeRate) {
        return switch (measured) {
            case CLUSTERS -> 1;
            case NODES -> subject.nodes();
            case BYTES_PER_SECOND -> subject.nodes() * nodeRate;
            case PAST_RETURN -> 0;
        };
    }

    public long usedBy(Tally tally, long nodeRate) {
        return switch (measured) {
            case CLUSTERS -> tally.clusters();
            case NODES -> tally.nodes();
            case BYTES_PER_SECOND -> tally.nodes() * nodeRate;
            case PAST_RETURN -> tally.pastReturn();
        };
    }

    public String words(String value) {
        String clusters = most == 1 ? " cluster" : " clusters";
        String amount =
                switch (measured) {
                    case CLUSTERS -> most + clusters;
                    case NODES -> most + (most == 1 ? " node" : " nodes");
                    case BYTES_PER_SECOND -> new ByteSize(most) + "/s";
                    case PAST_RETURN -> most + clusters + " past the point of no return";
                };
        return "limit of " + amount + " at once in " + dimension + (dimension.equals(value) ? "" : " " + value);
    }
}
