package io.convoy.wave.timeline;

import io.convoy.program.form.LineChange;
import io.convoy.program.form.ProgramForm;
import io.convoy.program.model.Program;
import io.convoy.simulation.forecast.Percentiles;
import io.convoy.wave.people.Prospect;
import io.convoy.wave.timeline.Timeline.Outcome;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The predicted effect of a program change on end times. Nothing is stored.
 *
 * @param changes the diff of the program, with a few lines of context
 * @param end the shift of the program's end
 * @param waves the shift of each wave that is in either program
 * @param clusters the clusters whose end changes, largest shift first
 * @param never the clusters that would never migrate, each with the reason
 */
public record Trial(
        List<LineChange> changes, Shift end, List<Shift> waves, List<Shift> clusters, Map<String, String> never) {

    /** Smaller shifts are simulation noise. */
    private static final Duration LEAST = Duration.ofHours(1);

    /**
     * The end of a program, wave or cluster before ({@code now}) and after ({@code then}) the change. An end is unknown
     * if it never comes or the item is not in that program.
     */
    public record Shift(String name, Outcome now, Outcome then) {

        /** Returns how much later the end becomes, negative if earlier, or empty if either end is unknown. */
        public Optional<Duration> later() {
            return now.likely().flatMap(before -> then.likely().map(after -> Duration.between(before, after)));
        }

        boolean isNoticed() {
            return later().map(shift -> shift.abs().compareTo(LEAST) >= 0)
                    .orElse(now.likely().isPresent() != then.likely().isPresent());
        }

        private Duration size() {
            return later().map(Duration::abs).orElse(Duration.ofSeconds(Long.MAX_VALUE));
        }
    }

    public Trial {
        changes = List.copyOf(changes);
        waves = List.copyOf(waves);
        clusters = List.copyOf(clusters);
        never = Map.copyOf(never);
    }

    static Trial of(Prospect now, Prospect then) {
        return new Trial(
                changes(now.roster().program(), then.roster().program()),
                new Shift(
                        "program",
                        TimelineDraft.outcome(now.forecast().end()),
                        TimelineDraft.outcome(then.forecast().end())),
                shifts(now.forecast().waves(), then.forecast().waves()),
                shifts(now.forecast().ends(), then.forecast().ends()).stream()
                        .filter(Shift::isNoticed)
                        .sorted(Comparator.comparing(Shift::size).reversed().thenComparing(Shift::name))
                        .toList(),
                then.expected().left());
    }

    static List<LineChange> changes(Program now, Program then) {
        return LineChange.near(LineChange.between(ProgramForm.yaml(now), ProgramForm.yaml(then)), 2);
    }

    private static <K> List<Shift> shifts(Map<K, Percentiles> now, Map<K, Percentiles> then) {
        Set<K> names = new LinkedHashSet<>(now.keySet());
        names.addAll(then.keySet());
        return names.stream()
                .map(name -> new Shift(
                        String.valueOf(name),
                        TimelineDraft.outcome(now.get(name)),
                        TimelineDraft.outcome(then.get(name))))
                .toList();
    }

    public long sooner() {
        return clusters.stream()
                .filter(shift -> shift.later().filter(Duration::isNegative).isPresent())
                .count();
    }

    /**
     * Returns the number of clusters whose end is later or not comparable, for example because they would never end.
     */
    public long later() {
        return clusters.size() - sooner();
    }
}
