package io.convoy.kafka.partitions;

import io.convoy.execution.run.Outcome;
import io.convoy.inventory.model.Plurals;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.model.PartitionState;
import io.convoy.kafka.throttle.ThrottleRemoval;
import io.convoy.plan.model.KafkaStep.MovePartitions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the step's outcome once no partition is left to move: it waits until all replicas are in sync, and then
 * reports the evidence.
 */
final class Arrival {

    private static final Duration SOON = Duration.ofSeconds(1);

    private Arrival() {}

    static Outcome of(KafkaView view, MovePartitions step, ThrottleRemoval lifting) {
        List<PartitionId> catchingUp = view.partitions().stream()
                .filter(partition -> !partition
                        .replicas()
                        .inSync()
                        .containsAll(partition.replicas().assigned()))
                .map(PartitionState::id)
                .toList();
        if (!catchingUp.isEmpty()) {
            return Outcome.waiting(
                    Plurals.format(catchingUp.size(), "partition waits", "partitions wait")
                            + " for replicas to get in sync, " + catchingUp.get(0) + " first",
                    SOON);
        }
        Stream<String> left = step.source().stream()
                .map(id -> "Broker " + id + " has " + Plurals.format(view.replicasOn(new BrokerId(id)), "replica")
                        + " of the topics that Convoy can see");
        Stream<String> arrived = Stream.of(view.partitions().size() + " visible partitions (" + view.data()
                + " of one replica each) are on brokers " + step.destination() + ", all in sync");
        Stream<String> throttle =
                step.throttleBytesPerSecond().stream().map(rate -> "Read back: " + lifting.describe());
        return new Outcome.Done(
                Stream.of(arrived, left, throttle).flatMap(lines -> lines).toList());
    }
}
