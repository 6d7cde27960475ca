package io.convoy.engine.kafka.offsets;

/**
 * The result of moving one consumer group's offsets to the other cluster.
 *
 * @param detail a text for the operator, which follows the group's name
 * @param rereads the greatest number of records that the group may read again; 0 if its offsets are exact
 * @param mayStartElsewhere whether {@code auto.offset.reset} or the consumer's own checkpoints may decide where it starts
 */
public record GroupMove(Status status, String detail, long rereads, boolean mayStartElsewhere) {
    public GroupMove(Status status, String detail, long rereads) {
        this(status, detail, rereads, false);
    }

    /** Whether the group may start in the other cluster. */
    public enum Status {
        MOVED,
        /** The group has not stopped, or MirrorMaker has not copied far enough. */
        PENDING,
        /** An operator must correct the cause or waive the group. */
        REFUSED
    }

    /** Returns whether the group's owner should read the detail before the group starts. */
    public boolean hasCaveat() {
        return rereads > 0 || mayStartElsewhere;
    }

    static GroupMove pending(String detail) {
        return new GroupMove(Status.PENDING, detail, 0);
    }

    static GroupMove refused(String detail) {
        return new GroupMove(Status.REFUSED, detail, 0);
    }
}
