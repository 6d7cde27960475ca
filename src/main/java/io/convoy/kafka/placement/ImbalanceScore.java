package io.convoy.kafka.placement;

/**
 * Scores how far the brokers are from their even shares. The score is a sum of squares, so one large deviation weighs
 * more than many small ones.
 */
record ImbalanceScore(Placement placement, Shares shares) {

    /** Returns the broker's excess of bytes as a fraction of its share; negative if it holds less than its share. */
    double bytesAbove(int broker) {
        return relative((double) placement.bytes(broker), shares.bytes(broker));
    }

    /**
     * Returns the broker's excess of replicas as a fraction of its share; negative if it holds fewer than its share.
     */
    double replicasAbove(int broker) {
        return relative(placement.replicas(broker), shares.replicas(broker));
    }

    /** Returns whether the broker deviates at least as much from its share of bytes as from its share of replicas. */
    boolean isAboutBytes(int broker) {
        return Math.abs(bytesAbove(broker)) >= Math.abs(replicasAbove(broker));
    }

    /**
     * Returns the larger of the broker's absolute byte and replica deviations. A replica count within 1 of the share
     * counts as no deviation.
     */
    double distance(int broker) {
        boolean rounded = Math.abs(placement.replicas(broker) - shares.replicas(broker)) < 1;
        return Math.max(Math.abs(bytesAbove(broker)), rounded ? 0 : Math.abs(replicasAbove(broker)));
    }

    /** Returns the increase of the score if the broker receives these additional bytes and replicas. */
    double growth(int broker, long bytes, int replicas) {
        return growth((double) placement.bytes(broker), (double) bytes, shares.bytes(broker))
                + growth(placement.replicas(broker), replicas, shares.replicas(broker));
    }

    /**
     * Returns, to first order, how much larger {@link #scoreIncrease} would be if the broker were fuller by one whole
     * share.
     */
    double weight(int broker, long bytes, int replicas) {
        return 2 * (bytes / Math.max(1, shares.bytes(broker)) + replicas / Math.max(1, shares.replicas(broker)));
    }

    /** Returns the number of bytes that must move between the two brokers to give both the same relative deviation. */
    double levelling(int over, int under) {
        return (bytesAbove(over) - bytesAbove(under))
                / (1 / Math.max(1, shares.bytes(over)) + 1 / Math.max(1, shares.bytes(under)));
    }

    private static double growth(double before, double more, double share) {
        return square(relative(before + more, share)) - square(relative(before, share));
    }

    private static double relative(double amount, double share) {
        return (amount - share) / Math.max(1, share);
    }

    private static double square(double number) {
        return number * number;
    }
}
