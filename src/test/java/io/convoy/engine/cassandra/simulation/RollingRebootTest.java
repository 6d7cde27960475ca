package io.convoy.engine.cassandra.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.simulation.LongMove;
import io.convoy.simulation.OnVirtualTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@ExtendWith(OnVirtualTime.class)
class RollingRebootTest {

    private static final ClusterShape SHAPE = new ClusterShape(1, 3, 256, 4_000_000_000_000L, 1, 2, 200, false);

    /** As many reboots as in a ring of 120 nodes. They take 14 hours. */
    private static final int REBOOTS = 120;

    @ParameterizedTest
    @ValueSource(strings = {"old1", "new1"})
    void theCopyLeavesItsGapsThroughoutARollingReboot(String datacenter) {
        try (BusyCassandraWorld world = new BusyCassandraWorld(SHAPE, 1)) {
            LongMove move = new LongMove(world.beans, world, LongMove.ALWAYS);
            world.job.begin(() -> true);
            while (!world.simulated.streams.isStreaming()) {
                move.pollAndWait(attempt -> {});
            }
            List<Server> servers = world.simulated.ring.listMembers(datacenter);
            Deque<Server> reboots = new ArrayDeque<>();
            while (reboots.size() < REBOOTS) {
                reboots.addAll(servers);
            }

            world.life.rebootInTurn(reboots);
            while (!reboots.isEmpty()) {
                move.pollAndWait(attempt -> {});
            }

            assertThat(world.job.longestWait)
                    .as("wait for a permit after %s", world.job.refusalsOfLongestWait)
                    .isPositive()
                    .isLessThanOrEqualTo(Duration.ofHours(2));
        }
    }
}
