package io.convoy.engine.cassandra.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.simulation.ServerRing.Table;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.Replication;
import io.convoy.simulation.LongMove;
import io.convoy.simulation.OnVirtualTime;
import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Changes a table while an amendment copies its keyspace to the datacenter that the clients may already use. */
@Tag("slow")
@ExtendWith(OnVirtualTime.class)
class LateCopyTest {

    private static final ClusterShape SHAPE = new ClusterShape(1, 3, 4, 1_000_000_000L, 1, 2, 200, false);
    private static final Replication BOTH = TestClusters.perDatacenter("old1", 3, "new1", 3);

    private boolean wasRecreated;
    private boolean wasNamed;

    @Test
    void aTableThatIsCreatedAgainIsNamedAndItsKeyspaceKeepsItsReplicas() {
        try (BusyCassandraWorld world = new BusyCassandraWorld(SHAPE, 1)) {
            VirtualTime.every(Duration.ofMinutes(1), () -> actAsOwner(world));

            world.move(LongMove.ALWAYS);

            assertThat(wasNamed).isTrue();
            assertThat(world.simulated.ring.replicationOf("late")).isEqualTo(TestClusters.perDatacenter("new1", 3));
        }
    }

    private void actAsOwner(BusyCassandraWorld world) {
        RunService runs = world.beans.get(RunService.class);
        Run run = world.beans
                .get(RunStore.class)
                .findActiveRun(world.cluster().name())
                .orElse(null);
        if (run == null) {
            return;
        }
        Position position = Position.of(run, runs.requirePlan(run));
        ServerRing ring = world.simulated.ring;
        if (!ring.keyspaces.containsKey("late") && position.findClientGate().isPresent()) {
            ring.replicate("late", BOTH);
            world.simulated.rows.load(ring.createTable("late", "orders", 1e11, SimulatedCluster.DEFAULT_GC_GRACE), 2);
            ring.createTable("late", "staging", 0, SimulatedCluster.DEFAULT_GC_GRACE);
        }
        if (position.currentSteps(RebuildDatacenter.class)
                .noneMatch(step -> step.keyspaces().contains("late"))) {
            return;
        }
        assertThat(ring.replicationOf("late")).isEqualTo(BOTH);
        boolean isNamed = runs.findRequest(run).flatMap(OperatorRequest::objections).orElse(List.of()).stream()
                .anyMatch(objection -> objection.name().equals("table:late.staging"));
        if ((isNamed && !wasNamed)
                || (!wasRecreated
                        && world.simulated.streams.findNextCompletion().isPresent())) {
            Table staging = ring.listTables("late").stream()
                    .filter(table -> table.name().equals("staging"))
                    .findFirst()
                    .orElseThrow();
            ring.dropTable(staging);
            ring.createTable("late", "staging", 0, staging.gcGrace());
            wasRecreated = true;
            wasNamed = isNamed;
        }
    }
}
