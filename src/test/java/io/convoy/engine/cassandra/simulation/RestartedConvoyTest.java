package io.convoy.engine.cassandra.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.Replication;
import io.convoy.simulation.Backup;
import io.convoy.simulation.LongMove;
import io.convoy.simulation.OnVirtualTime;
import io.convoy.simulation.SimulatedConvoy;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("slow")
@ExtendWith(OnVirtualTime.class)
class RestartedConvoyTest {

    private static final ClusterShape SHAPE = new ClusterShape(1, 3, 4, 1_000_000_000L, 1, 2, 200, false);

    @Test
    void aRestartAtTheLastDecommissionReachesTheNewNodes() {
        try (BusyCassandraWorld world = new BusyCassandraWorld(SHAPE, 1)) {
            LongMove move = new LongMove(world.beans, world, LongMove.ALWAYS);
            pollUntil(move, () -> world.simulated.ring.listMembers("old1").isEmpty());

            move.convoy().kill(Duration.ofSeconds(1));

            pollUntil(move, () -> move.convoy().state() instanceof RunState.Succeeded);
        }
    }

    @Test
    void aRestoredRunDoesNotRollBackAClusterThatHasMovedOn() {
        try (BusyCassandraWorld world = new BusyCassandraWorld(SHAPE, 1)) {
            LongMove move = new LongMove(world.beans, world, LongMove.ALWAYS);
            SimulatedConvoy convoy = move.convoy();
            Replication moved = TestClusters.perDatacenter("new1", 3);
            pollUntil(move, () -> convoy.position()
                    .currentSteps(CassandraStep.RebuildDatacenter.class)
                    .findAny()
                    .isPresent());
            Backup backup = convoy.backUp();
            pollUntil(move, () -> world.simulated.ring.replicationOf("data1").equals(moved));
            convoy.restore(backup, Duration.ZERO);

            convoy.get(RunService.class).rollBack(convoy.id(), SimulatedConvoy.OPERATOR);
            IntStream.range(0, 50).forEach(poll -> move.pollAndWait(attempt -> {}));

            assertThat(world.simulated.ring.replicationOf("data1")).isEqualTo(moved);
            assertThat(convoy.state().reason()).contains("restored from a backup", "keyspace data1");
        }
    }

    @Test
    void aRestoredRunDoesNotTakeALaterFreezeForTheClustersOwnSettings() {
        try (BusyCassandraWorld world = new BusyCassandraWorld(SHAPE, 1)) {
            LongMove move = new LongMove(world.beans, world, LongMove.ALWAYS);
            SimulatedConvoy convoy = move.convoy();
            pollUntil(move, () -> convoy.position()
                    .findCurrentStep()
                    .orElseThrow()
                    .tag()
                    .equals("freeze-schema"));
            Backup backup = convoy.backUp();
            pollUntil(
                    move,
                    () -> convoy.position().findCurrentStep().orElseThrow() instanceof CassandraStep.RebuildDatacenter);

            convoy.restore(backup, Duration.ZERO);
            convoy.get(RunService.class).retry(convoy.id(), SimulatedConvoy.OPERATOR);
            IntStream.range(0, 5).forEach(poll -> move.pollAndWait(attempt -> {}));

            assertThat(convoy.state().reason()).contains("restored from a backup", "Reset the guardrails");
        }
    }

    private static void pollUntil(LongMove move, BooleanSupplier condition) {
        for (int polls = 0; !condition.getAsBoolean(); polls++) {
            assertThat(move.convoy().state()).isNotInstanceOf(RunState.NeedsAttention.class);
            assertThat(polls).as("polls until %s", move.convoy().state()).isLessThan(3_000);
            move.pollAndWait(attempt -> {});
        }
    }
}
