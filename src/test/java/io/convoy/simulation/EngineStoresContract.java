package io.convoy.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.engine.cassandra.leases.Lease;
import io.convoy.engine.cassandra.leases.Leases;
import io.convoy.engine.k8ssandra.client.KubernetesException;
import io.convoy.engine.k8ssandra.operators.OperatorPause;
import io.convoy.engine.k8ssandra.operators.PauseLedger;
import io.convoy.engine.kafka.model.Assignment;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.partitions.AssignmentDecisions;
import io.convoy.engine.kafka.placement.AssignmentDecision;
import io.convoy.migration.plan.model.KubernetesStep;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the engines rely on in their own stores. {@code ThrottleLedgerTest} does the same for Kafka's throttles. */
public interface EngineStoresContract extends StoreFixture {
    @Test
    default void aLeaseKeepsItsFirstValueUntilItsSettingIsReleased() {
        Leases leases = store(Leases.class);
        Lease first = new Lease(RUN, "node1", "limit", "24");
        Lease second = new Lease(RUN, "node2", "limit", "24");
        Lease repeated = new Lease(RUN, "node1", "limit", "4");
        leases.acquireLeases(CLUSTER, List.of(second, first));
        leases.acquireLeases(CLUSTER, List.of(repeated));
        assertThat(leases.listLeases(CLUSTER)).containsExactly(first, second);
        assertThat(leases.listClusters()).contains(CLUSTER);

        leases.releaseLeases(CLUSTER, List.of(repeated, second));
        assertThat(leases.listLeases(CLUSTER)).isEmpty();
        assertThat(leases.listClusters()).doesNotContain(CLUSTER);
    }

    @Test
    default void aPauseKeepsItsFirstReplicaCountUntilItIsDeleted() {
        PauseLedger ledger = store(PauseLedger.class);
        List.of(createPause("second", 2), createPause("first", 1), createPause("first", 0))
                .forEach(ledger::save);
        assertThat(ledger.findPauses("first")).containsExactly(createPause("first", 1));
        assertThat(ledger.listAllPauses()).containsSequence(createPause("first", 1), createPause("second", 2));

        List.of("first", "first", "second").forEach(uid -> ledger.deletePause(RUN, uid));
        assertThat(ledger.listAllPauses()).noneMatch(pause -> pause.run().equals(RUN));
    }

    @Test
    default void anApiErrorUnderAnOperatorsLockReachesTheCallerUnchanged() {
        KubernetesException error = new KubernetesException("no answer", false);

        assertThatThrownBy(() -> store(PauseLedger.class).tryWithLock("first", () -> {
                    throw error;
                }))
                .isSameAs(error);
        assertThat(store(PauseLedger.class).tryWithLock("first", () -> "free")).contains("free");
    }

    @Test
    default void anAssignmentDecisionIsStoredWithoutItsDirection() {
        insertRun();
        Assignment from = new Assignment(Map.of(new PartitionId("orders", 0), List.of(new BrokerId(1))));
        Assignment to = new Assignment(Map.of(new PartitionId("orders", 0), List.of(new BrokerId(4))));
        assertThat(store(AssignmentDecisions.class).load(RUN)).isEqualTo(AssignmentDecision.NONE);

        store(AssignmentDecisions.class)
                .save(RUN, new AssignmentDecision(from, to, from, Map.of("orders", "id"), true));
        assertThat(store(AssignmentDecisions.class).load(RUN))
                .isEqualTo(new AssignmentDecision(from, to, from, Map.of("orders", "id"), false));
    }

    private static OperatorPause createPause(String deployment, int replicas) {
        return new OperatorPause(
                RUN,
                deployment,
                CLUSTER,
                new KubernetesStep.Operator("operators", deployment, Optional.of("old-east"), Optional.of(true)),
                replicas);
    }
}
