package io.convoy.kafka.model;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Imitates another operator who reassigns a partition of the same cluster, as {@code kafka-reassign-partitions
 * --throttle} would.
 */
public final class ExternalReassigner implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Admin admin;
    private final TopicPartition partition;
    private final int receivingBroker;

    public ExternalReassigner(String bootstrapServers, PartitionId partition, int receivingBroker) {
        this.admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers));
        this.partition = new TopicPartition(partition.topic(), partition.partition());
        this.receivingBroker = receivingBroker;
    }

    /** Starts the reassignment with such a low throttle that it does not finish by itself. */
    public void startReassignment(List<Integer> brokers) throws ExecutionException, InterruptedException {
        setThrottle(Optional.of("1"), Optional.of(partition.partition() + ":" + receivingBroker));
        admin.alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(brokers))))
                .all()
                .get();
    }

    /** Removes the throttle, as {@code --verify} does, and waits until the reassignment has finished. */
    public void finishReassignment() throws ExecutionException, InterruptedException {
        setThrottle(Optional.empty(), Optional.empty());
        await().atMost(TIMEOUT)
                .until(() ->
                        admin.listPartitionReassignments().reassignments().get().isEmpty());
    }

    /** Creates a topic with one partition on the given brokers. */
    public void createTopic(String name, List<Integer> brokers) throws ExecutionException, InterruptedException {
        admin.createTopics(List.of(new NewTopic(name, Map.of(0, brokers))))
                .all()
                .get();
    }

    public void deleteTopic(String name) throws ExecutionException, InterruptedException {
        admin.deleteTopics(List.of(name)).all().get();
    }

    private void setThrottle(Optional<String> rate, Optional<String> replicas)
            throws ExecutionException, InterruptedException {
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(receivingBroker)),
                        List.of(setOrDelete("follower.replication.throttled.rate", rate)),
                        new ConfigResource(ConfigResource.Type.TOPIC, partition.topic()),
                        List.of(setOrDelete("follower.replication.throttled.replicas", replicas))))
                .all()
                .get();
    }

    private static AlterConfigOp setOrDelete(String key, Optional<String> value) {
        return new AlterConfigOp(
                new ConfigEntry(key, value.orElse("")),
                value.isPresent() ? AlterConfigOp.OpType.SET : AlterConfigOp.OpType.DELETE);
    }

    @Override
    public void close() {
        admin.close();
    }
}
