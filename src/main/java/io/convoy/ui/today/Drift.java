package io.convoy.ui.today;

import io.convoy.base.DurationWords;
import io.convoy.wave.timeline.Trends;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * How far the program's likely end has moved.
 *
 * @param since a week ago, or when the first forecast was noted
 * @param later negative where it is sooner
 */
record Drift(Instant since, Duration later) {

    static Optional<Drift> of(Instant likely, List<Trends.EndSample> earlier) {
        return earlier.stream()
                .findFirst()
                .map(first -> new Drift(first.hour(), Duration.between(first.likely(), likely)));
    }

    /** In whole hours: a forecast knows no better. */
    public String words() {
        Duration hours = later.abs().truncatedTo(ChronoUnit.HOURS);
        return hours.isZero() ? "none" : DurationWords.of(hours) + (later.isNegative() ? " sooner" : " later");
    }
}
