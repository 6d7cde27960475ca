package io.convoy.program.rules.windows;

import io.convoy.common.base.ByteSize;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * The effect of windows' throttles on a long copy.
 *
 * @param share the part of the open time in which a window sets the rate
 * @param bytesPerSecond the mean of those rates
 */
public record AverageThrottle(double share, double bytesPerSecond) {

    private static final long SAMPLE_SECONDS = 900;
    private static final long UNTHROTTLED = Long.MAX_VALUE;

    static AverageThrottle of(List<Window> windows) {
        if (windows.stream().allMatch(window -> window.throttle().isEmpty())) {
            return new AverageThrottle(0, 0);
        }
        Map<Long, Long> ratesBySample = new HashMap<>();
        for (Window window : windows) {
            long rate = window.throttle().map(ByteSize::bytes).orElse(UNTHROTTLED);
            window.listTypicalOpenings().stream()
                    .flatMapToLong(opening -> LongStream.range(
                            opening.from().getEpochSecond() / SAMPLE_SECONDS,
                            opening.to().getEpochSecond() / SAMPLE_SECONDS))
                    .forEach(sample -> ratesBySample.merge(sample, rate, Math::min));
        }
        DoubleSummaryStatistics throttled = ratesBySample.values().stream()
                .filter(rate -> rate != UNTHROTTLED)
                .mapToDouble(Long::doubleValue)
                .summaryStatistics();
        return new AverageThrottle(
                (double) throttled.getCount() / Math.max(1, ratesBySample.size()), throttled.getAverage());
    }

    /** Returns the mean rate of a copy that has the planned rate while no window sets one. */
    public double applyTo(double plannedRate) {
        return share * bytesPerSecond + (1 - share) * plannedRate;
    }
}
