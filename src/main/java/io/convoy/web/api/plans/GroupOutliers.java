package io.convoy.web.api.plans;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** Finds the plans of a group that a reviewer should read separately. */
final class GroupOutliers {

    /** A figure stands out above this multiple of the group's median. */
    private static final int SIZE_FACTOR = 2;

    /** The figures of one plan. */
    record Profile(int nodes, Optional<Long> dataBytes, Duration expected, List<String> warningSubjects) {}

    private record Measure(String name, ToLongFunction<Profile> figure, long median) {}

    private final List<Measure> measures;
    private final List<String> referenceWarnings;

    GroupOutliers(Collection<Profile> group, List<String> referenceWarnings) {
        this.referenceWarnings = referenceWarnings;
        this.measures = List.of(
                measure("nodes", group, Profile::nodes),
                measure("data", group, profile -> profile.dataBytes().orElse(0L)),
                measure("duration", group, profile -> profile.expected().toSeconds()));
    }

    private static Measure measure(String name, Collection<Profile> group, ToLongFunction<Profile> figure) {
        long[] known = group.stream()
                .mapToLong(figure)
                .filter(value -> value > 0)
                .sorted()
                .toArray();
        return new Measure(name, figure, known.length == 0 ? 0 : known[(known.length - 1) / 2]);
    }

    /** Returns why a plan of the group stands out: by its size, or by a warning that the reference lacks. */
    List<String> listReasons(Profile plan) {
        List<String> reasons = new ArrayList<>();
        for (Measure measure : measures) {
            long value = measure.figure().applyAsLong(plan);
            if (value > SIZE_FACTOR * measure.median()) {
                reasons.add(String.format(
                        Locale.ROOT,
                        "%.1f × the median %s",
                        (double) value / (double) measure.median(),
                        measure.name()));
            }
        }
        plan.warningSubjects().stream()
                .distinct()
                .filter(subject -> Collections.frequency(plan.warningSubjects(), subject)
                        > Collections.frequency(referenceWarnings, subject))
                .forEach(subject -> reasons.add("warning: " + subject));
        return reasons;
    }
}
