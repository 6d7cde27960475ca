package io.convoy.ui.program;

import io.convoy.program.decide.LimitUse;
import io.convoy.wave.timeline.TrendStore;
import io.convoy.wave.timeline.TrendStore.LimitSample;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The current usage of a limit on concurrent migrations, and its history over the last week.
 *
 * @param bars an SVG path with one bar per hour, in a box that is one unit per hour wide and 20 units high
 * @param fullHours the number of hours in which the limit was reached
 */
record LimitRow(LimitUse use, String bars, long fullHours) {

    private static final int HEIGHT = 20;
    private static final int MAX_ROWS = 50;

    /**
     * Returns at most {@code MAX_ROWS} rows, with the exhausted limits first. The cap is needed because a limit that
     * applies per value of a cluster label yields one row for each value, possibly thousands.
     */
    static List<LimitRow> of(List<LimitUse> limits, List<LimitSample> weekSamples, Instant now) {
        Map<String, List<LimitSample>> samples =
                weekSamples.stream().collect(Collectors.groupingBy(LimitSample::limit));
        return limits.stream()
                .sorted(Comparator.comparing(use -> !use.isReached()))
                .limit(MAX_ROWS)
                .map(use -> createRow(use, samples.getOrDefault(use.limit(), List.of()), now))
                .toList();
    }

    private static LimitRow createRow(LimitUse use, List<LimitSample> weekSamples, Instant now) {
        return new LimitRow(
                use,
                weekSamples.stream().map(sample -> barPath(sample, now)).collect(Collectors.joining()),
                weekSamples.stream()
                        .filter(sample -> sample.used() >= sample.most())
                        .count());
    }

    /**
     * Returns the SVG path of one hour's vertical bar. The bar has full height if the usage reaches or exceeds the
     * limit ({@code most()}), and is proportionally shorter otherwise.
     */
    private static String barPath(LimitSample sample, Instant now) {
        long x =
                Duration.between(now.minus(TrendStore.RETENTION), sample.hour()).toHours();
        return "M" + x + " " + HEIGHT + "v-" + (HEIGHT * sample.used() / Math.max(sample.used(), sample.most()));
    }
}
