package io.convoy.kafka.partitions;

import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.throttle.ThrottleManager;
import java.time.Duration;

/** Creates reassignment handlers that continue without a missing broker after a shorter timeout than in production. */
public final class ImpatientMover {

    private ImpatientMover() {}

    public static MovePartitionsHandler of(
            KafkaConnections links,
            AssignmentDecisions decisions,
            ThrottleManager throttling,
            ProducerLatency producers,
            Duration forGood) {
        return new MovePartitionsHandler(links, decisions, throttling, producers, new MissingBrokerTracker(forGood));
    }
}
