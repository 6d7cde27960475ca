package io.convoy.engine.cassandra.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import io.convoy.migration.schema.permits.SchemaPermission;
import io.convoy.migration.schema.permits.SchemaPermissions;
import io.convoy.simulation.LongMove;
import io.convoy.simulation.OnVirtualTime;
import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("slow")
@ExtendWith(OnVirtualTime.class)
class HeldRemovalTest {

    private static final Duration ANSWER_DELAY = Duration.ofHours(8);

    @Test
    void aJobGetsPermitsWhileTheFirstDecommissionWaitsForNewSeeds() {
        ClusterShape shape = new ClusterShape(1, 3, 4, 1_000_000_000L, 1, 2, 200, false);
        try (BusyCassandraWorld world = new BusyCassandraWorld(shape, 1)) {
            ServerRing ring = world.simulated.ring;
            LongMove move = new LongMove(world.beans, world, LongMove.ALWAYS, ANSWER_DELAY);
            move.pollUntil(() ->
                    move.convoy().position().currentSteps().stream().anyMatch(DecommissionNode.class::isInstance));
            List<String> oldSeeds = List.of(ring.listMembers("old1").get(0).address);
            ring.members.forEach(server -> server.seeds = oldSeeds);
            Instant heldAt = VirtualTime.now();
            world.job.begin(() -> true);

            move.pollUntil(() -> !readPermission(world).allowed());
            assertThat(readPermission(world).reason()).contains("is removing a datacenter");
            assertThat(readPermission(world).awaitsGap())
                    .as("a refused job is remembered")
                    .isTrue();
            move.run();

            assertThat(VirtualTime.since(heldAt)).isGreaterThan(ANSWER_DELAY);
            assertThat(world.job.drops).isGreaterThanOrEqualTo(2);
            assertThat(world.job.longestWait)
                    .as("wait for a permit after %s", world.job.refusalsOfLongestWait)
                    .isLessThan(Duration.ofHours(1));
        }
    }

    private static SchemaPermission readPermission(BusyCassandraWorld world) {
        return world.beans
                .get(SchemaPermissions.class)
                .permissionFor(world.cluster().name());
    }
}
