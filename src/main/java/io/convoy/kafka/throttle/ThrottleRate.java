package io.convoy.kafka.throttle;

/**
 * The rate of a throttled copy, adapted to the cluster's spare capacity.
 *
 * <ol>
 * <li>While partitions that are not being copied lag, the rate is halved, down to a sixteenth of the planned rate.
 * <li>While the copy does not advance because clients write as fast as it copies, the rate is raised, up to twice the
 * planned rate.
 * <li>Otherwise a lowered rate returns to the planned rate in steps of a quarter.
 * </ol>
 *
 * <p>A change of less than a tenth is skipped.
 *
 * @param planned the plan's rate in bytes per second
 * @param current the current rate in bytes per second
 */
record ThrottleRate(long planned, long now) {

    private static final long FLOOR_PART = 16;
    private static final long CEILING_TIMES = 2;
    private static final long STEP_PART = 4;
    private static final long WORTH_PART = 10;

    ThrottleRate {
        if (planned < 1 || now < 1) {
            throw new IllegalArgumentException(
                    "Nothing is ever copied at " + planned + " or " + now + " bytes a second");
        }
    }

    /** The condition of a copy, as observed over one sample interval. */
    enum Felt {
        OTHERS_LAG,
        COPY_STANDS_STILL,
        ALL_IS_WELL
    }

    /**
     * Returns the starting rate of the next copy. A lowered rate is kept, but a raised rate returns to the planned
     * rate.
     */
    ThrottleRate forNextCopy() {
        return new ThrottleRate(planned, Math.min(planned, now));
    }

    ThrottleRate after(Felt felt) {
        long wanted =
                switch (felt) {
                    case OTHERS_LAG -> Math.min(now, Math.max(floor(), now / 2));
                    case COPY_STANDS_STILL -> Math.min(Math.max(now, planned * CEILING_TIMES), raised());
                    case ALL_IS_WELL -> now < planned ? Math.min(planned, raised()) : now;
                };
        return new ThrottleRate(planned, isWorthIt(wanted) ? wanted : now);
    }

    private long floor() {
        return Math.max(1, planned / FLOOR_PART);
    }

    private long raised() {
        return now + Math.max(1, now / STEP_PART);
    }

    private boolean isWorthIt(long wanted) {
        return Math.abs(wanted - now) * WORTH_PART >= now;
    }
}
