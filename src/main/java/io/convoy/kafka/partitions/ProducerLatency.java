package io.convoy.kafka.partitions;

import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Cluster;
import io.convoy.kafka.model.KafkaView;
import java.time.Duration;
import java.util.Optional;

/** Measures the latency that producers experience while partitions move. */
public interface ProducerLatency {

    /** Returns the longest producer wait since the previous call. */
    Felt felt(Cluster cluster, KafkaView view);

    /** Returns whether the brokers' metrics show that producers wait much longer than when the run began. */
    default boolean hasRisen(StepContext context) {
        return false;
    }

    /** Stops the cluster's canary producer. */
    void rest(Cluster cluster);

    /**
     * The result of one latency measurement.
     *
     * @param maxWait the longest time that a record waited for its acknowledgement, including records that are still
     *     waiting; empty if there is no measurement
     * @param failure the reason why a configured canary has no measurement
     */
    record Felt(Optional<Duration> longestStall, Optional<String> silence) {

        /** The reading for a cluster without a canary. */
        static final Felt NOTHING = new Felt(Optional.empty(), Optional.empty());

        public static Felt silent(String why) {
            return new Felt(Optional.empty(), Optional.of(why));
        }

        static Felt of(Duration longestStall) {
            return new Felt(Optional.of(longestStall), Optional.empty());
        }
    }
}
