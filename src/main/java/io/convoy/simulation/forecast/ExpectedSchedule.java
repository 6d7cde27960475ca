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
 * The simulated schedule of a program in which every step takes its expected time.
 *
 * @param criticalChain the clusters that wait for each other from the program's start to its end
 * @param unfinishedReasons what permanently blocks each cluster that never finishes
 * @param cutovers the client cutover time of each cluster whose cutover is still ahead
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
