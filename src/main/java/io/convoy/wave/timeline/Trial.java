package io.convoy.wave.timeline;

import io.convoy.program.form.LineChange;
import io.convoy.program.form.ProgramSerializer;
import io.convoy.program.model.Program;
import io.convoy.simulation.forecast.TimePercentiles;
import io.convoy.wave.service.ForecastSnapshot;
import io.convoy.wave.timeline.Timeline.Outcome;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The predicted effect on end times of a proposed change to the fleet's migration schedule. Nothing is stored.
 *
 * @param changes the diff of the schedule, with a few lines of context
 * @param end the shift of the whole migration's end
 * @param waves the shift of each wave that is in the current or the proposed schedule
 * @param clusters the clusters whose end changes, largest shift first
 * @param never the clusters that would never migrate, each with the reason
 */
public record Trial(
        List<LineChange> changes, Shift end, List<Shift> waves, List<Shift> clusters, Map<String, String> never) {

    /** The smallest change in a cluster's forecast end that is reported. Smaller changes are simulation noise. */
    private static final Duration MIN_SIGNIFICANT_SHIFT = Duration.ofHours(1);

    /**
     * The forecast end of the whole migration, a wave or a cluster, before ({@code now}) and after ({@code then}) a
     * proposed change to the schedule. An end is unknown if the migration would never finish, or if the wave or cluster
     * is not part of that version of the schedule.
     */
    public record Shift(String name, Outcome now, Outcome then) {

        /**
         * Returns by how much the proposed change delays the forecast end. The result is negative if the end becomes
         * earlier, and empty if the end before or after the change is unknown.
         */
        public Optional<Duration> later() {
            return now.likely().flatMap(before -> then.likely().map(after -> Duration.between(before, after)));
        }

        /** Returns whether the shift is large enough to report. The OpenAPI document lists this name, so it must not change. */
        boolean isNoticed() {
            return later().map(shift -> shift.abs().compareTo(MIN_SIGNIFICANT_SHIFT) >= 0)
                    .orElse(now.likely().isPresent() != then.likely().isPresent());
        }

        private Duration magnitude() {
            return later().map(Duration::abs).orElse(Duration.ofSeconds(Long.MAX_VALUE));
        }
    }

    public Trial {
        changes = List.copyOf(changes);
        waves = List.copyOf(waves);
        clusters = List.copyOf(clusters);
        never = Map.copyOf(never);
    }

    static Trial compare(ForecastSnapshot current, ForecastSnapshot proposed) {
        return new Trial(
                diffPrograms(current.roster().program(), proposed.roster().program()),
                new Shift(
                        "program",
                        TimelineBuilder.toOutcome(current.forecast().end()),
                        TimelineBuilder.toOutcome(proposed.forecast().end())),
                compareEnds(current.forecast().waves(), proposed.forecast().waves()),
                compareEnds(current.forecast().ends(), proposed.forecast().ends()).stream()
                        .filter(Shift::isNoticed)
                        .sorted(Comparator.comparing(Shift::magnitude)
                                .reversed()
                                .thenComparing(Shift::name))
                        .toList(),
                proposed.expectedSchedule().unfinishedReasons());
    }

    /** Returns the diff of two schedules as YAML, with two lines of context. */
    static List<LineChange> diffPrograms(Program current, Program proposed) {
        return LineChange.keepChangesWithContext(
                LineChange.between(ProgramSerializer.toYaml(current), ProgramSerializer.toYaml(proposed)), 2);
    }

    private static <K> List<Shift> compareEnds(Map<K, TimePercentiles> current, Map<K, TimePercentiles> proposed) {
        Set<K> names = new LinkedHashSet<>(current.keySet());
        names.addAll(proposed.keySet());
        return names.stream()
                .map(name -> new Shift(
                        String.valueOf(name),
                        TimelineBuilder.toOutcome(current.get(name)),
                        TimelineBuilder.toOutcome(proposed.get(name))))
                .toList();
    }

    /** Returns the number of clusters that finish sooner under the proposed change. */
    public long sooner() {
        return clusters.stream()
                .filter(shift -> shift.later().filter(Duration::isNegative).isPresent())
                .count();
    }

    /**
     * Returns the number of clusters that finish later under the proposed change. It includes the clusters whose end is
     * known only with the change or only without it.
     */
    public long later() {
        return clusters.size() - sooner();
    }
}
