package io.convoy.ui.program;

import io.convoy.program.decide.LimitUse;
import io.convoy.wave.timeline.Trends;
import io.convoy.wave.timeline.Trends.LimitSample;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A limit now and in the last week.
 *
 * @param bars a path of SVG with one stroke for each hour, in a box that is as wide as the week has hours and 20 high
 * @param fullHours in how many hours it was seen full
 */
record LimitRow(LimitUse use, String bars, long fullHours) {

    private static final int HEIGHT = 20;
    private static final int LISTED = 50;

    /** Those that are full first: a limit by label may have thousands of values. */
    static List<LimitRow> of(List<LimitUse> limits, List<LimitSample> week, Instant now) {
        Map<String, List<LimitSample>> samples = week.stream().collect(Collectors.groupingBy(LimitSample::limit));
        return limits.stream()
                .sorted(Comparator.comparing(use -> !use.isReached()))
                .limit(LISTED)
                .map(use -> row(use, samples.getOrDefault(use.limit(), List.of()), now))
                .toList();
    }

    private static LimitRow row(LimitUse use, List<LimitSample> week, Instant now) {
        return new LimitRow(
                use,
                week.stream().map(sample -> bar(sample, now)).collect(Collectors.joining()),
                week.stream().filter(sample -> sample.used() >= sample.most()).count());
    }

    private static String bar(LimitSample sample, Instant now) {
        long x = Duration.between(now.minus(Trends.KEPT), sample.hour()).toHours();
        return "M" + x + " " + HEIGHT + "v-" + (HEIGHT * sample.used() / Math.max(sample.used(), sample.most()));
    }
}
