package io.convoy.engine.kafka.leaders;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** The time for which a producer has not written to one partition, and its rate before that. */
record Silence(WriteRate rate, Duration length) {

    /** A move judges thousands of clients, and should hardly ever stop by chance. */
    private static final double SIGNIFICANCE = 6e-6;

    /** Returns whether chance cannot explain that one producer is silent in all these partitions. */
    static boolean isImprobable(List<Silence> silences) {
        long activity = silences.stream()
                .mapToLong(silence -> silence.rate.alignActivity())
                .reduce(0, (left, right) -> left | right);
        // A burst counts once, however many partitions it reaches.
        double remaining = WriteRate.MAX_WRITES_PER_SECOND * Long.bitCount(activity);
        List<Silence> written = silences.stream()
                .filter(silence -> silence.rate.writes() > 0)
                .sorted(Comparator.comparingDouble(Silence::measuredShare))
                .toList();
        double probability = 1;
        for (int index = 0; index < written.size(); index++) {
            Silence silence = written.get(index);
            // Idle partitions leave the trial early, so one write of each further partition only explains its presence.
            double writes = Math.min(remaining, Math.max(0, silence.rate.writes() - Math.min(1, index)));
            probability *= StrictMath.pow(silence.measuredShare(), writes);
            remaining -= writes;
        }
        return probability < SIGNIFICANCE;
    }

    /** A write at a random time falls before the silence with this probability, whatever the rate. */
    private double measuredShare() {
        return rate.seconds() / (rate.seconds() + length.toMillis() / 1e3);
    }
}
