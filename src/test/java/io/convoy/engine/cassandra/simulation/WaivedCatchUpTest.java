package io.convoy.engine.cassandra.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunRig;
import io.convoy.migration.execution.runner.RunOverrides;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.simulation.LongMove;
import io.convoy.simulation.OnVirtualTime;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("slow")
@ExtendWith(OnVirtualTime.class)
class WaivedCatchUpTest {

    @Test
    void theGatesProofCanBeWaivedAtTheCatchUpStep() {
        try (BusyCassandraWorld world =
                new BusyCassandraWorld(new ClusterShape(1, 3, 4, 1_000_000_000L, 1, 2, 200, false), 1)) {
            LongMove move = new LongMove(world.beans, world, LongMove.ALWAYS);
            Run run;
            do {
                move.pollAndWait(attempt -> {});
                run = world.beans
                        .get(RunStore.class)
                        .findActiveRun(world.cluster().name())
                        .orElseThrow();
            } while (Position.of(run, world.beans.get(RunService.class).requirePlan(run))
                    .currentSteps(VerifyDatacenter.class)
                    .noneMatch(step -> step.purpose() == VerifyDatacenter.Purpose.REPEAT));

            world.beans
                    .get(RunOverrides.class)
                    .waiveObjections(run.id(), Set.of("proof:missed-writes"), "urgent", RunRig.ANN);

            assertThat(Waiver.listIn(world.beans.get(NoteStore.class).open(run.id())))
                    .extracting(waiver -> waiver.objection().name())
                    .containsExactly("proof:missed-writes");
        }
    }
}
