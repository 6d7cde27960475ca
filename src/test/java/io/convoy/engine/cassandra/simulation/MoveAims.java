package io.convoy.engine.cassandra.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.store.AmendmentStore;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.simulation.LongMove;
import io.convoy.simulation.MoveFigures;
import java.time.Duration;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;

/** Runs a simulated move, prints its figures, and checks them against the aims in the manual's benchmarks. */
final class MoveAims {

    private static final Duration LONGEST_FREEZE = Duration.ofHours(2);
    private static final Duration LONGEST_DOMINATED_MOVE = Duration.ofDays(25);

    private MoveAims() {}

    /** Moves a cluster in nightly windows, and returns how often each kind of event has happened meanwhile. */
    static Map<String, Integer> assertMove(ClusterShape shape, long seed, boolean hasAmendments) {
        try (BusyCassandraWorld world = createWorld(shape, seed)) {
            world.life.begin();
            if (hasAmendments) {
                new ClusterChanges(world.simulated, world.life).begin();
            }
            MoveFigures figures = world.move(LongMove.NIGHTLY);
            SimulatedCluster cluster = world.simulated;
            double allReplicas = world.measureData() * ClusterShape.REPLICAS * shape.datacenters();
            double streamed = cluster.streams.bytesSent / allReplicas;
            double passes = cluster.repairs.countPasses(world.measureData());
            System.out.printf(
                    "seed %d: %s%n  %s, %d drops, longest wait %d min, streamed %.3f, by repairs %.3f, passes %.2f%n",
                    seed,
                    figures,
                    world.life.events,
                    world.job.drops,
                    world.job.longestWait.toMinutes(),
                    streamed,
                    cluster.repairs.bytesStreamed / allReplicas,
                    passes);

            assertThat(hasAmendments
                            || world.beans
                                    .get(AmendmentStore.class)
                                    .listAmendments(StepDriver.RUN)
                                    .isEmpty())
                    .as("ordinary life needs no amendment")
                    .isTrue();
            assertThat(cluster.ring.machines.values())
                    .hasSize(shape.datacenters() * shape.nodes())
                    .allMatch(server -> server.datacenter.startsWith("new") && server.hasClients());
            double passSeconds = shape.bytesPerNode() / Repairs.VALIDATION_BYTES_PER_SECOND;
            long budget = VerifyDatacenter.PASS_BUDGET.toSeconds();
            // Where two passes fit into the budget, the rule repeats them: within it before the cutover, and for as
            // long again afterwards.
            double repeatSeconds = 2 * passSeconds < budget ? 2 * budget - passSeconds : 0;
            SoftAssertions.assertSoftly(aims -> {
                aims.assertThat(world.job.longestWait)
                        .as("wait for a permit after %s", world.job.refusalsOfLongestWait)
                        .isLessThanOrEqualTo(LONGEST_FREEZE);
                aims.assertThat(passes).as("passes over the data").isBetween(0.95, 2.2 + repeatSeconds / passSeconds);
                aims.assertThat(figures.workingTimePerEstimate())
                        .as("working time / estimate")
                        .isBetween(
                                0.8, 1.25 + repeatSeconds / figures.estimate().toSeconds());
                // A replaced node's ranges are copied again.
                if (!hasAmendments) {
                    aims.assertThat(streamed).as("bytes streamed / data").isBetween(0.9, 1.1);
                }
                if (shape.equals(ClusterShape.DOMINATED_REFERENCE)) {
                    aims.assertThat(figures.elapsed()).as("whole move").isLessThanOrEqualTo(LONGEST_DOMINATED_MOVE);
                }
                aims.assertThat(figures.longestDowntime())
                        .as("downtime")
                        .isPositive()
                        .isLessThanOrEqualTo(Duration.ofMinutes(5));
            });
            return world.life.events;
        }
    }

    /** Every fifth seed has Paxos v2. */
    private static BusyCassandraWorld createWorld(ClusterShape shape, long seed) {
        return new BusyCassandraWorld(
                shape,
                shape.toCluster(),
                InitialData.REFERENCE,
                seed,
                seed % 5 == 0 ? HostedRing::usePaxosV2 : ring -> {});
    }

    /** Rebuilds the same datacenter with and without gaps in the freeze. */
    static void assertCostOfGaps(ClusterShape shape, long seed) {
        double cost = (double) measureRebuild(shape, seed, true).toSeconds()
                        / measureRebuild(shape, seed, false).toSeconds()
                - 1;
        System.out.printf("seed %d: gaps cost %.1f %%%n", seed, 100 * cost);
        assertThat(cost).as("cost of the gaps").isLessThanOrEqualTo(0.1);
    }

    private static Duration measureRebuild(ClusterShape shape, long seed, boolean hasGaps) {
        try (BusyCassandraWorld world = new BusyCassandraWorld(shape, seed)) {
            Duration time = world.measureRebuild(hasGaps);
            assertThat(world.job.longestWait.compareTo(LONGEST_FREEZE) <= 0)
                    .as("the job has waited %s", world.job.longestWait)
                    .isEqualTo(hasGaps);
            return time;
        }
    }
}
