package io.convoy.kafka.partitions;

import io.convoy.inventory.model.Cluster;
import io.convoy.kafka.model.KafkaView;
import java.time.Duration;

/** Reports a producer stall of the length that a test specifies. */
public record WaitingProducers(Duration stall) implements ProducerLatency {

    @Override
    public Felt felt(Cluster cluster, KafkaView view) {
        return Felt.of(stall);
    }

    @Override
    public void rest(Cluster cluster) {}
}
