package io.convoy.engine.cassandra.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.simulation.LongMove;
import io.convoy.simulation.OnVirtualTime;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that is replaced during the copy is repaired directly after it. */
@Tag("slow")
@ExtendWith(OnVirtualTime.class)
class RepairAfterFreezeTest {

    private static final Duration FIVE_MINUTES = Duration.ofMinutes(5);

    /** Each seed has another amount of data, so the copy ends at another time of its freeze. */
    @ParameterizedTest
    @ValueSource(ints = {7, 9, 13})
    void aJobWaitsNoLongerThanTheLongestFreeze(int seed) {
        ClusterShape shape = new ClusterShape(1, 3, 4, (300 + 20L * seed) * 1_000_000_000, 1, 2, 200, false);
        try (BusyCassandraWorld world = new BusyCassandraWorld(shape, seed)) {
            SimulatedCluster cluster = world.simulated;
            LongMove move = new LongMove(world.beans, world, LongMove.ALWAYS, FIVE_MINUTES);
            world.job.begin(() -> true);
            move.pollUntil(cluster.streams::isStreaming);
            Server dead = cluster.ring.listMembers("new1").get(0);
            world.life.takeAway("replacement", dead, FIVE_MINUTES, () -> {
                cluster.membership.destroy(dead);
                cluster.membership.replace(dead, dead.address);
            });

            move.run();

            assertThat(world.job.longestWait)
                    .as("wait for a permit after %s", world.job.refusalsOfLongestWait)
                    .isPositive()
                    .isLessThanOrEqualTo(Duration.ofHours(2));
        }
    }
}
