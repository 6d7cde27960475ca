package io.convoy.engine.kafka.leaders;

/**
 * Compares a write rate before and after an election, allowing for the variation that its samples show.
 *
 * @param maxShare the highest share of the earlier rate that counts as a drop
 */
record RateChange(Throughput before, Throughput after, double maxShare) {

    /** Chance exceeds this number of standard deviations about once in a million comparisons. */
    private static final double DEVIATIONS_TO_FAIL = 4.75;

    private static final double DEVIATIONS_TO_PASS = 2.5;
    private static final double MIN_INDEPENDENT_WRITES = 12;

    boolean isMeasurable() {
        return before.records() > 0 && countIndependentWrites() >= MIN_INDEPENDENT_WRITES;
    }

    /** Returns whether further samples could still show a drop. The first may include what producers held back in the election. */
    boolean isUndecided() {
        if (!isMeasurable()) {
            return false;
        }
        double expected = before.rate() * after.seconds();
        double detectableShare =
                Math.min(maxShare, Math.max(0, 1 - DEVIATIONS_TO_FAIL / Math.sqrt(countIndependentWrites())));
        return after.intervals() < 2
                || after.records()
                        < detectableShare * expected + DEVIATIONS_TO_PASS * Math.sqrt(estimateBurstSize() * expected);
    }

    /** At an unchanged rate, the records would divide between the two periods in proportion to their lengths. */
    boolean hasDropped() {
        double records = before.records() + after.records();
        double share = before.seconds() / (before.seconds() + after.seconds());
        return isMeasurable()
                && after.rate() <= maxShare * before.rate()
                && before.records() - share * records
                        > DEVIATIONS_TO_FAIL * Math.sqrt(estimateBurstSize() * records * share * (1 - share));
    }

    private double countIndependentWrites() {
        return before.records() / estimateBurstSize();
    }

    /** Records that come in groups vary more than independent ones, by the size of a group. */
    private double estimateBurstSize() {
        return Math.max(
                1, (before.deviation() + after.deviation()) / (before.expectedDeviation() + after.expectedDeviation()));
    }
}
