package io.convoy.engine.kafka.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.model.BrokerConfiguration;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.migration.plan.model.PlannedBroker;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Test;

class ProbeCopiesTest {

    private static final long COPIED = ProbeTopic.RECORD_BYTES + 70L;

    @Test
    void aBrokerFromWhichOthersCannotCopyIsNamedWithItsListener() {
        ProbeCopies copies = judge(Map.of(1, Map.of(0, COPIED, 1, 0L), 4, Map.of(0, COPIED, 1, COPIED)));

        assertThat(copies.listEmptyPartitions()).isEmpty();
        assertThat(copies.describeMissingCopies().orElseThrow())
                .startsWith("old-1 cannot copy from new-1 on port 9093 (PLAINTEXT://new.invalid:9093).");
    }

    @Test
    void aPartitionWithAnotherLeaderProvesNothing() {
        ProbeCopies copies = judge(Map.of(1, Map.of(0, COPIED, 1, COPIED), 4, Map.of(0, COPIED, 1, COPIED)));

        assertThat(copies.describeMissingCopies()).isEmpty();
        assertThat(copies.listPartitionsWithWrongLeader(layOut(List.of(1, 4), List.of(1, 4))))
                .containsExactly(1);
    }

    @Test
    void aTopicWithOtherReplicasProvesNothing() {
        ProbeCopies copies = judge(Map.of());

        assertThat(copies.hasPlannedReplicas(layOut(List.of(1, 4), List.of(4, 1))))
                .isTrue();
        assertThat(copies.hasPlannedReplicas(layOut(List.of(1, 4), List.of(1, 4))))
                .isFalse();
        assertThat(copies.hasPlannedReplicas(layOut(List.of(1, 4), List.of(4, 2))))
                .isFalse();
        assertThat(copies.hasPlannedReplicas(Map.of())).isFalse();
    }

    private static Map<Integer, TopicPartitionInfo> layOut(List<Integer> first, List<Integer> second) {
        return Map.of(0, ledByFirstReplica(0, first), 1, ledByFirstReplica(1, second));
    }

    private static TopicPartitionInfo ledByFirstReplica(int partition, List<Integer> ids) {
        List<Node> replicas =
                ids.stream().map(id -> new Node(id, "broker.invalid", 9092)).toList();
        return new TopicPartitionInfo(partition, replicas.get(0), replicas, replicas);
    }

    private static ProbeCopies judge(Map<Integer, Map<Integer, Long>> sizes) {
        return new ProbeCopies(
                List.of(
                        new PlannedBroker(1, "old-1", Optional.empty()),
                        new PlannedBroker(4, "new-1", Optional.empty())),
                Map.of(
                        new BrokerId(1),
                        BrokerConfiguration.UNKNOWN,
                        new BrokerId(4),
                        new BrokerConfiguration(Map.of("listeners", "PLAINTEXT://new.invalid:9093"), Set.of())),
                sizes);
    }
}
