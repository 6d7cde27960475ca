package io.convoy.engine.cassandra.rebuild;

import static io.convoy.engine.cassandra.connection.FakeRing.NEW;
import static io.convoy.engine.cassandra.connection.FakeRing.OLD;
import static io.convoy.engine.cassandra.model.TestClusters.perDatacenter;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

import io.convoy.ReadFaults;
import io.convoy.common.base.DeletionProof;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.FakeCassandraConnections;
import io.convoy.engine.cassandra.connection.FakeRing;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.planning.AddDatacenterPlanBuilder;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.guard.GuardedStep;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Replication;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class KeyspaceResetTest {

    private static final Cluster CLUSTER = TestClusters.orders();
    private static final ChangePlan PLAN = new AddDatacenterPlanBuilder(TestClusters.POLICY)
            .buildPlan("lab", CLUSTER, Optional.of(TestClusters.ring()));

    private final GuardedStep run = new GuardedStep(PLAN, CLUSTER, "rebuild-" + NEW, Direction.FORWARD, Duration.ZERO);
    private final RebuildDatacenter step = (RebuildDatacenter) run.step();
    private final FakeRing ring = new FakeRing();

    @AutoClose
    private final FakeCassandraConnections fakes = new FakeCassandraConnections(CLUSTER);

    @Test
    void withoutAProofNeitherTheReplicasNorTheirFilesAreRemoved() {
        for (Replication replication : List.of(perDatacenter(OLD, 3, NEW, 3), perDatacenter(OLD, 3))) {
            assertThatRuntimeException()
                    .isThrownBy(() -> createReset(replication).withdrawAndClear("shop", List.of(), DeletionProof.NONE))
                    .withMessageContaining("replicas of shop in " + NEW);
        }
        assertThat(ring.changes).isEmpty();
    }

    @Test
    void onlyAnUnusedCopyIsWithdrawn() {
        withdraw(perDatacenter(OLD, 3, NEW, 3), true);
        withdraw(perDatacenter(NEW, 3), false);
        assertThat(ring.changes).isEmpty();

        withdraw(perDatacenter(OLD, 3, NEW, 3), false);
        assertThat(ring.changes).singleElement().asString().contains(OLD).doesNotContain(NEW);
    }

    @Test
    void restoringTheReplicasNeverLowersTheirNumber() {
        assertThat(createReset(perDatacenter(OLD, 3, NEW, 5)).restoreReplicas("shop", 3))
                .isEmpty();
        assertThat(ring.changes).isEmpty();

        createReset(perDatacenter(OLD, 3)).restoreReplicas("shop", 3);
        assertThat(ring.changes).singleElement().asString().contains(OLD, NEW);
    }

    private void withdraw(Replication replication, boolean hasGateOpened) {
        new KeyspaceResetCheck(context -> hasGateOpened, step, run.nextContext())
                .runIfOnlyCopy("shop", replication, List.of(), proof -> createReset(replication)
                        .withdrawAndClear("shop", List.of(), proof));
    }

    private KeyspaceReset createReset(Replication replication) {
        ring.keyspaces.put("shop", replication);
        CassandraConnections connections = fakes.reconnect(ring, ring.newNode, ReadFaults.none());
        return new KeyspaceReset(connections, connections.forCluster(CLUSTER), step, new HashMap<>());
    }
}
