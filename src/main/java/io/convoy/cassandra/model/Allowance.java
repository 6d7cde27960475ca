package io.convoy.cassandra.model;

/**
 * Limits how many tasks Convoy runs concurrently on a cluster, so that clients are not slowed down. The limit rises by
 * one after each sample with normal client latency and is halved when the latency is high. It is always at least one,
 * so that the work finishes.
 *
 * @param concurrency the number of concurrent tasks
 * @param isLatencyHigh whether client latency was unusually high in the last sample
 */
public record Allowance(int lanes, boolean clientsWait) {

    public static final Allowance FIRST = new Allowance(4, false);

    private static final int MOST = 8;

    /**
     * The multiple of the baseline latency above which latency counts as high. It exceeds a cluster's normal daily
     * variation.
     */
    private static final double RISE = 3;

    /** The mean latency up to which clients are never considered slowed down. */
    private static final double NOTICEABLE_MILLIS = 25;

    /** The number of requests below which a sample is too small to judge. */
    private static final int FEWEST = 10;

    /**
     * Returns how many of the given tasks may run concurrently: the limit, or the limit's proportional share of the
     * tasks if that is larger.
     */
    public int of(int all) {
        return Math.max(Math.min(all, lanes), (all * lanes + MOST - 1) / MOST);
    }

    /**
     * Returns the limit raised by one or halved, depending on the recent client latency.
     *
     * @param baseline the clients' requests since the nodes started
     * @param recent the clients' requests since the last sample
     */
    public Allowance after(RequestTotals usual, RequestTotals lately) {
        if (lately.requests() == 0) {
            // Without client requests, the limit recovers up to its initial value.
            return new Allowance(lanes < FIRST.lanes ? lanes + 1 : lanes, false);
        }
        if (lately.requests() < FEWEST) {
            return this;
        }
        boolean wait = lately.meanMillis() > NOTICEABLE_MILLIS && lately.meanMillis() > RISE * usual.meanMillis();
        return new Allowance(wait ? Math.max(1, lanes / 2) : Math.min(MOST, lanes + 1), wait);
    }
}
