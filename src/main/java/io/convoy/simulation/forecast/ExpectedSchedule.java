package io.convoy.simulation.forecast;

import io.convoy.base.ClusterName;
import io.convoy.simulation.run.RandomnessModel;
import io.convoy.simulation.run.Scenario;
import io.convoy.simulation.run.SimulationResult;
import io.convoy.simulation.run.Simulator;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The simulated timeline of a fleet's migration in which every step takes its expected time.
 *
 * @param criticalChain the sequence of clusters that wait for each other and so determine the end
 * @param unfinishedReasons what permanently blocks each cluster that never finishes
 * @param cutovers when each cluster's clients switch to the new nodes, if that is still ahead
 * @param pointsOfNoReturn when each cluster passes its point of no return, if that is still ahead
 */
public record ExpectedSchedule(
        SimulationResult result,
        List<ChainLink> criticalChain,
        Map<String, String> unfinishedReasons,
        Map<ClusterName, Instant> cutovers,
        Map<ClusterName, Instant> pointsOfNoReturn) {

    public static ExpectedSchedule of(Scenario scenario, long seed) {
        DelayRecorder delayRecorder = new DelayRecorder();
        MilestoneRecorder milestones = new MilestoneRecorder();
        RandomnessModel deterministic = RandomnessModel.DETERMINISTIC.withCalibration(
                scenario.randomness().calibration());
        SimulationResult result = Simulator.simulate(
                scenario.withRandomness(deterministic),
                seed,
                new CompositeSimulationListener(List.of(delayRecorder, milestones)));
        return new ExpectedSchedule(
                result,
                CriticalChain.of(result, delayRecorder),
                delayRecorder.describeUnfinished(result),
                Map.copyOf(milestones.cutovers()),
                Map.copyOf(milestones.pointsOfNoReturn()));
    }
}
