package io.convoy.engine.cassandra.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.RunId;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.TestCompletedMigrations;
import io.convoy.migration.aftercare.AftercareCheck;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.program.aftercare.InMemoryItemContext;
import io.convoy.simulation.LongMove;
import io.convoy.simulation.OnVirtualTime;
import io.convoy.simulation.VirtualTime;
import io.convoy.simulation.search.Chosen;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Moves a cluster with {@code gate:point-of-no-return}, and polls the aftercare that this waiver allows. */
@ExtendWith(OnVirtualTime.class)
@Tag("slow")
class UnattendedAftercareTest {

    private static final int SEED_WITH_SEED_UPDATES = 5;

    @Test
    void convoyRemovesItsLeftoversOnlyWithTheWaiverAndWhenNothingNeedsThem() {
        BusyCassandraWorld world = (BusyCassandraWorld)
                new AddDatacenterStrategy().createWorld(SEED_WITH_SEED_UPDATES, new Chosen(Map.of("gates", "waived")));
        new LongMove(world.beans, world, LongMove.ALWAYS, Duration.ofMinutes(1)).run();
        ServerRing ring = world.simulated.ring;
        List<Step> steps = world.plan().steps().stream().map(PlannedStep::apply).toList();
        Cluster after = TestCompletedMigrations.complete(world.cluster());
        InMemoryItemContext waived = new InMemoryItemContext(RunId.random(), world.cluster(), after, steps);
        InMemoryItemContext attended = new InMemoryItemContext(RunId.random(), after, after, steps);
        AftercareCheck check = (AftercareCheck) world.beans.get(world.beans.findType("CassandraLeftoversCheck"));
        ring.members.get(0).seeds = List.of("127.0.1.1", ring.members.get(1).address);

        assertThat(check.poll(attended.select("seeds"))).isInstanceOf(CheckResult.Open.class);
        assertThat(check.poll(attended.select("superuser"))).isInstanceOf(CheckResult.Open.class);
        waived.withhold("The window is closed");
        assertThat(check.poll(waived.select("seeds"))).isInstanceOf(CheckResult.Waiting.class);
        assertThat(check.poll(waived.select("superuser"))).isInstanceOf(CheckResult.Waiting.class);
        waived.withhold(null);
        assertThat(check.poll(waived.select("superuser", "repair"))).isInstanceOf(CheckResult.Waiting.class);
        assertThat(ring.superusers).hasSize(2);

        assertThat(Stream.generate(() -> {
                            Instant next = VirtualTime.now().plusSeconds(30);
                            VirtualTime.advanceTo(() -> next);
                            return check.poll(waived.select("seeds"));
                        })
                        .limit(5))
                .last()
                .isInstanceOf(CheckResult.Done.class);
        assertThat(check.poll(waived.select("superuser"))).isInstanceOf(CheckResult.Done.class);
        assertThat(ring.superusers).hasSize(1);
    }
}
