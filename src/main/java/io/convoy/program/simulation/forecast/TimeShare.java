package io.convoy.program.simulation.forecast;

import io.convoy.common.base.DurationText;
import io.convoy.program.simulation.run.Scenario;
import io.convoy.program.simulation.run.SimulatedRun;
import io.convoy.program.simulation.run.SimulationListener;
import io.convoy.program.simulation.run.Simulator;
import io.convoy.program.simulation.run.TimeUse;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One part of the time for which the remaining clusters take up a place under the limits.
 *
 * @param time the sum over all clusters
 * @param share the part of all such time, from 0 to 1
 */
public record TimeShare(TimeUse use, String title, Duration time, double share) {

    /** Divides the time of the scenario's {@link ExpectedSchedule}, largest part first. */
    public static List<TimeShare> listOf(Scenario scenario) {
        Recorder recorder = new Recorder();
        Simulator.simulate(scenario.withoutRandomness(), 1, recorder);
        double totalSeconds =
                recorder.times.values().stream().mapToLong(Duration::toSeconds).sum();
        return recorder.times.entrySet().stream()
                .filter(entry -> entry.getValue().toSeconds() > 0)
                .map(entry -> new TimeShare(
                        entry.getKey(),
                        entry.getKey().title(),
                        entry.getValue(),
                        entry.getValue().toSeconds() / totalSeconds))
                .sorted(Comparator.comparing(TimeShare::time).reversed())
                .toList();
    }

    public String describeAmount() {
        return Math.round(100 * share) + " %, " + DurationText.format(time);
    }

    private static final class Recorder implements SimulationListener {
        private final Map<TimeUse, Duration> times = new EnumMap<>(TimeUse.class);
        private final Map<SimulatedRun, Activity> activities = new HashMap<>();

        private record Activity(Instant since, TimeUse use) {}

        @Override
        public void onTimeUse(Instant from, SimulatedRun run, TimeUse use) {
            Activity previous = activities.put(run, new Activity(from, use));
            if (previous != null) {
                times.merge(previous.use(), Duration.between(previous.since(), from), Duration::plus);
            }
            if (use == TimeUse.SOAK) {
                times.merge(use, run.member.wave().clusterSoakDuration(), Duration::plus);
            }
        }
    }
}
