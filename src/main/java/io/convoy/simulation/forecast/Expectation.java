package io.convoy.simulation.forecast;

import io.convoy.base.ClusterName;
import io.convoy.simulation.run.Odds;
import io.convoy.simulation.run.Scenario;
import io.convoy.simulation.run.Simulated;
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
public record Expectation(
        Simulated course,
        List<ChainLink> chain,
        Map<String, String> left,
        Map<ClusterName, Instant> cutovers,
        Map<ClusterName, Instant> pointsOfNoReturn) {

    public static Expectation of(Scenario scenario, long seed) {
        Diary diary = new Diary();
        Milestones milestones = new Milestones();
        Odds none = Odds.NONE.with(scenario.odds().tempo());
        Simulated course = Simulator.run(scenario.with(none), seed, new Chronicles(List.of(diary, milestones)));
        return new Expectation(
                course,
                CriticalChain.of(course, diary),
                diary.left(course),
                Map.copyOf(milestones.cutovers()),
                Map.copyOf(milestones.pointsOfNoReturn()));
    }
}
