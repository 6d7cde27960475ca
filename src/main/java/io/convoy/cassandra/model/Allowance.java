package io.convoy.cassandra.model;

/**
 * How much Convoy may do on a cluster at the same time without taking it from the clients: one thing more after each look at
 * which they were served as usual, half of it as soon as they wait. Never nothing, so that the work ends one day. Pure.
 *
 * @param lanes how many things at a time
 * @param clientsWait whether clients waited longer than usual at the last look
 */
public record Allowance(int lanes, boolean clientsWait) {

    public static final Allowance FIRST = new Allowance(4, false);

    private static final int MOST = 8;

    /** So many times the usual is more than a cluster's daily ups and downs. */
    private static final double RISE = 3;

    /** Shorter waits hurt nobody. */
    private static final double NOTICEABLE_MILLIS = 25;

    /** Fewer requests say nothing. */
    private static final int FEWEST = 10;

    /** How many of so many things that could be done at the same time: where they are more than lanes, their share. */
    public int of(int all) {
        return Math.max(Math.min(all, lanes), (all * lanes + MOST - 1) / MOST);
    }

    /**
     * One thing more or half of it, by how long clients waited.
     *
     * @param usual the clients' requests since the nodes were started
     * @param lately those since the last look
     */
    public Allowance after(RequestTotals usual, RequestTotals lately) {
        if (lately.requests() == 0) {
            // Clients that have gone wait no more.
            return new Allowance(lanes < FIRST.lanes ? lanes + 1 : lanes, false);
        }
        if (lately.requests() < FEWEST) {
            return this;
        }
        boolean wait = lately.meanMillis() > NOTICEABLE_MILLIS && lately.meanMillis() > RISE * usual.meanMillis();
        return new Allowance(wait ? Math.max(1, lanes / 2) : Math.min(MOST, lanes + 1), wait);
    }
}
