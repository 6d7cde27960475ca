package io.convoy.engine.cassandra.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.simulation.MoveFigures;
import io.convoy.simulation.OnVirtualTime;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Measures the moves of two small clusters and of the reference cluster, which has two datacenters of 30 nodes, with 2 TB
 * and 256 tokens each, and 800 tables.
 */
@Tag("nightly")
@ExtendWith(OnVirtualTime.class)
class CassandraLongMoveIT {

    static LongStream seeds() {
        return LongStream.iterate(Long.getLong("convoy.seed", 1), seed -> seed + 1)
                .limit(Integer.getInteger("convoy.seeds", 20));
    }

    /** Even seeds add the weekly changes that need amendments. */
    @ParameterizedTest
    @MethodSource("seeds")
    void theReferenceClusterMovesWithAnswersAndApprovalsOnly(long seed) {
        MoveAims.assertMove(ClusterShape.REFERENCE, seed, seed % 2 == 0);
    }

    static LongStream firstTenSeeds() {
        return seeds().limit(10);
    }

    @ParameterizedTest
    @MethodSource("firstTenSeeds")
    void aDominantKeyspaceMovesDespiteWeeklyReplacements(long seed) {
        assertThat(MoveAims.assertMove(ClusterShape.DOMINATED_REFERENCE, seed, true))
                .containsKey("replacement");
    }

    @ParameterizedTest
    @MethodSource("firstTenSeeds")
    void aReducedClustersDominantKeyspaceMovesDespiteWeeklyReplacements(long seed) {
        assertThat(MoveAims.assertMove(ClusterShape.REDUCED_REFERENCE.withFirstKeyspaceShare(0.9), seed, true))
                .containsKey("replacement");
    }

    @Test
    void theGapsInTheFreezeCostAtMostATenthOfTheRebuild() {
        MoveAims.assertCostOfGaps(ClusterShape.REFERENCE, 1);
    }

    @Test
    void aSmallClusterMovesWithAnswersOnlyAndMeetsTheAims() {
        assertThat(MoveAims.assertMove(ClusterShape.SMALL, 1, false)).containsKeys("reboot", "flap", "new address");
    }

    @Test
    void aSmallClusterWithReplacedNodesAndNewKeyspacesNeedsOnlyApprovals() {
        assertThat(MoveAims.assertMove(ClusterShape.TINY, 6, true)).containsKeys("replacement", "new keyspace");
    }

    /** In nights of three hours, one pass takes longer than a week. */
    @Test
    void aSingleLargeKeyspaceNeedsTwoPassesDespiteWeeklyReboots() {
        ClusterShape shape = new ClusterShape(1, 3, 4, 3_000_000_000_000L, 1, 40, 200, false);
        try (BusyCassandraWorld world =
                new BusyCassandraWorld(shape, shape.toCluster(), new InitialData(1_500, true, true), 1)) {
            world.life.begin();
            MoveFigures figures = world.move("{name: nights, from: \"22:00\", to: \"01:00\"}");
            double passes = world.simulated.repairs.countPasses(world.measureData());
            System.out.printf("%s%n  %s, passes %.2f%n", figures, world.life.events, passes);

            assertThat(passes).isLessThanOrEqualTo(2.2);
        }
    }

    @Test
    void aSmallClustersGapsCostAtMostATenthOfTheRebuild() {
        MoveAims.assertCostOfGaps(ClusterShape.SMALL, 1);
    }
}
