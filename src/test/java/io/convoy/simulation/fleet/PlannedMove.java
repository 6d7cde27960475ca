package io.convoy.simulation.fleet;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.plan.review.Approval;
import io.convoy.simulation.SimulatedConvoy;
import io.convoy.simulation.Timeline;
import io.convoy.simulation.VirtualTime;
import io.convoy.simulation.search.World;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;

/**
 * A simulated cluster with its approved plan.
 *
 * @param approval its revision counts the cluster's moves
 */
record PlannedMove(Cluster entry, Timeline timeline, World world, Approval approval, Random random) {

    /** The cluster exists from the program's first day, so that a replay creates the same one. */
    static PlannedMove create(FleetScenario scenario, ClusterName name, int revision) {
        Cluster entry = scenario.requireCluster(name);
        Random random = scenario.createRandom(name + "/" + revision);
        Timeline timeline = new Timeline(FleetSimulation.START.minus(Duration.ofDays(1)), random.nextLong());
        World world = timeline.call(() -> new FleetEntry(entry).createWorld(random.nextLong()));
        if (world.plan().isBlocked()) {
            throw new AssertionError("The plan is blocked: " + world.plan().findings());
        }
        // The planner's beans must not keep the stores that the fleet's own replace.
        world.beans().restart();
        return new PlannedMove(
                entry,
                timeline,
                world,
                new Approval(
                        name,
                        revision,
                        Digest.of(name + "/" + revision),
                        "",
                        SimulatedConvoy.OPERATOR,
                        VirtualTime.now(),
                        false,
                        Optional.empty()),
                random);
    }
}
