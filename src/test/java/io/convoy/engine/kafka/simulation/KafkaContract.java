package io.convoy.engine.kafka.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.convoy.common.base.TestProofs;
import io.convoy.engine.kafka.connection.ExistingTopics;
import io.convoy.engine.kafka.connection.KafkaConnection;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.LiveCluster;
import io.convoy.engine.kafka.model.Assignment;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.Replicas;
import io.convoy.engine.kafka.throttle.ReplicaLagReader;
import io.convoy.inventory.model.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.PreferredLeaderNotAvailableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.awaitility.core.ThrowingRunnable;

/**
 * The behaviour of Kafka on which a reassignment relies, as seen through Convoy's own adapters. The same calls run against
 * the simulation and real brokers. The cluster needs the brokers 1, 2 and 3, and is left as it was.
 */
public final class KafkaContract {

    private static final String TOPIC = "contract";
    private static final PartitionId PARTITION = new PartitionId(TOPIC, 0);
    private static final String RATE = "follower.replication.throttled.rate";
    private static final ConfigResource THROTTLED_BROKER = new ConfigResource(ConfigResource.Type.BROKER, "3");

    /** Even the lowest throttle lets one such record pass every 11 seconds. */
    private static final int RECORD_BYTES = 600_000;

    private static final int RECORDS = 30;

    private final KafkaConnections connections;
    private final Cluster cluster;
    private final LiveCluster live;
    private final Admin admin;

    public KafkaContract(KafkaConnections connections, Cluster cluster) {
        this.connections = connections;
        this.cluster = cluster;
        this.live = connections.getCluster(cluster);
        this.admin = live.withAdmin((client, awaiter) -> client);
    }

    public void verify() throws Exception {
        verifyNewTopic();
        verifyThrottledCopyIsNotElectedAndCanBeCancelled();
        verifyElectionDuringReassignment();
        alterConfig(THROTTLED_BROKER, RATE, "", AlterConfigOp.OpType.DELETE);
        verifyDeletedTopic();
    }

    private void verifyNewTopic() throws Exception {
        admin.createTopics(List.of(new NewTopic(TOPIC, Map.of(0, List.of(1)))))
                .all()
                .get();
        alterConfig(
                new ConfigResource(ConfigResource.Type.TOPIC, TOPIC),
                "follower.replication.throttled.replicas",
                "0:3",
                AlterConfigOp.OpType.SET);
        alterConfig(THROTTLED_BROKER, RATE, "1", AlterConfigOp.OpType.SET);
        awaitReplicas(List.of(1), 1, List.of(1), List.of());
        try (Producer<byte[], byte[]> producer = connections.createProbeProducer(KafkaConnection.forCluster(cluster))) {
            for (int record = 0; record < RECORDS; record++) {
                producer.send(new ProducerRecord<>(TOPIC, 0, null, new byte[RECORD_BYTES]))
                        .get();
            }
        }
        eventually(() -> assertThat(live.readState().dataSizeOf(TOPIC).bytes())
                .isGreaterThanOrEqualTo((long) RECORDS * RECORD_BYTES));
        assertThatThrownBy(() -> reassign(1, 99)).hasCauseInstanceOf(InvalidReplicaAssignmentException.class);
    }

    private void verifyThrottledCopyIsNotElectedAndCanBeCancelled() {
        eventually(() -> assertThat(admin.describeConfigs(List.of(THROTTLED_BROKER))
                        .all()
                        .get()
                        .values())
                .allMatch(config ->
                        config.get(RATE) != null && config.get(RATE).source() == ConfigSource.DYNAMIC_BROKER_CONFIG));
        reassign(3, 1);
        awaitReplicas(List.of(3, 1), 1, List.of(1), List.of(3));
        eventually(() -> assertThat(live.withAdmin(ReplicaLagReader::new)
                        .readLagBytes(live.readState())
                        .orElse(0))
                .isPositive());
        assertThatThrownBy(() -> live.electPreferredLeaders(List.of(PARTITION)))
                .hasCauseInstanceOf(PreferredLeaderNotAvailableException.class);

        live.cancelReassignments(List.of(PARTITION), TestProofs.EVERYTHING);

        awaitReplicas(List.of(1), 1, List.of(1), List.of());
        live.cancelReassignments(List.of(PARTITION), TestProofs.EVERYTHING);
    }

    /** A new replica that is in sync can take over while the reassignment still waits for another replica. */
    private void verifyElectionDuringReassignment() {
        reassign(2, 1, 3);
        eventually(() -> assertThat(readReplicas().inSync()).isEqualTo(Set.copyOf(toIds(List.of(1, 2)))));

        live.electPreferredLeaders(List.of(PARTITION));

        awaitReplicas(List.of(2, 1, 3), 2, List.of(1, 2), List.of(2, 3));
        live.electPreferredLeaders(List.of(PARTITION));
        reassign(2);
        awaitReplicas(List.of(2), 2, List.of(2), List.of());
    }

    private void verifyDeletedTopic() throws Exception {
        admin.deleteTopics(List.of(TOPIC)).all().get();

        eventually(() -> {
            assertThat(live.readState().hasTopic(TOPIC)).isFalse();
            assertThat(live.withAdmin(ExistingTopics::new).describe(List.of(TOPIC)))
                    .isEmpty();
            assertThatThrownBy(
                            () -> admin.describeConfigs(List.of(new ConfigResource(ConfigResource.Type.TOPIC, TOPIC)))
                                    .all()
                                    .get())
                    .hasCauseInstanceOf(UnknownTopicOrPartitionException.class);
            reassign(1);
            live.electPreferredLeaders(List.of(PARTITION));
        });
    }

    private void reassign(Integer... brokers) {
        live.reassignPartitions(new Assignment(Map.of(PARTITION, toIds(List.of(brokers)))));
    }

    private void alterConfig(ConfigResource resource, String key, String value, AlterConfigOp.OpType type) {
        eventually(() -> admin.incrementalAlterConfigs(
                        Map.of(resource, List.of(new AlterConfigOp(new ConfigEntry(key, value), type))))
                .all()
                .get());
    }

    private void awaitReplicas(List<Integer> assigned, int leader, List<Integer> inSync, List<Integer> adding) {
        eventually(() -> assertThat(readReplicas())
                .isEqualTo(new Replicas(
                        toIds(assigned),
                        Optional.of(new BrokerId(leader)),
                        Set.copyOf(toIds(inSync)),
                        Set.copyOf(toIds(adding)),
                        Set.of())));
    }

    private Replicas readReplicas() {
        return live.readState()
                .filterPartitions(partition -> partition.id().equals(PARTITION))
                .partitions()
                .get(0)
                .replicas();
    }

    private static List<BrokerId> toIds(List<Integer> brokers) {
        return brokers.stream().map(BrokerId::new).toList();
    }

    /** Brokers learn of a change one after another. In the simulation, each request lets time pass. */
    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .ignoreExceptions()
                .untilAsserted(assertion);
    }
}
