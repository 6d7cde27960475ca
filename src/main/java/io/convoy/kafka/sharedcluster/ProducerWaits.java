package io.convoy.kafka.sharedcluster;

import io.convoy.kafka.model.BrokerFile;
import io.convoy.plan.model.Finding;
import java.util.Optional;

/**
 * Estimates from the old brokers' settings how long producers will wait while leaders change. In-sync followers on
 * those brokers delay each acknowledgement until they have found the new leader. The figures come from {@code
 * LinkBenchmark} and {@code SharedClusterMoveIT}.
 *
 * @param backoffMillis the time that an old broker waits before it fetches again after a leader change
 */
record ProducerWaits(int backoffMillis, int fetchWaitMillis) {

    private static final String BACKOFF = "replica.fetch.backoff.ms";
    private static final String FETCH_WAIT = "replica.fetch.wait.max.ms";

    static ProducerWaits of(SharedClusterMigration move) {
        BrokerFile file = move.inherited();
        return new ProducerWaits(number(file, BACKOFF, 1000), number(file, FETCH_WAIT, 500));
    }

    private static int number(BrokerFile file, String key, int usual) {
        return Integer.parseInt(
                file.settings().getOrDefault(key, Integer.toString(usual)).strip());
    }

    private boolean areShort() {
        return backoffMillis <= BrokerSettings.BACKOFF_MILLIS && fetchWaitMillis <= BrokerSettings.FETCH_WAIT_MILLIS;
    }

    /** Returns the phrase about producer waits for the description of the step that moves partitions. */
    String words() {
        return areShort()
                ? "keep producers' longest wait near half a second"
                : "keep producers' longest wait near half a second, except while leaders are elected";
    }

    Optional<Finding> finding() {
        return areShort()
                ? Optional.empty()
                : Optional.of(new Finding(
                        Finding.Severity.NOTE,
                        "producers",
                        "Old brokers run with " + BACKOFF + "=" + backoffMillis + " and " + FETCH_WAIT + "="
                                + fetchWaitMillis
                                + ". While leaders are elected, producers with acks=all wait for them: one to two and"
                                + " a half seconds at most were measured with Kafka's defaults (1000, 500), more than"
                                + " a second even with one partition at a time.",
                        "If you can restart them before the move, do so one by one with " + BACKOFF + "="
                                + BrokerSettings.BACKOFF_MILLIS + " and " + FETCH_WAIT + "="
                                + BrokerSettings.FETCH_WAIT_MILLIS
                                + ": then 0.3 s were measured. Otherwise expect these waits."));
    }
}
