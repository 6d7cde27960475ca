package io.convoy.history.program;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import io.convoy.history.past.Opening;
import io.convoy.history.past.WindowThen;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A window that opens according to a cron expression and stays open for a fixed duration. It caches the open or closed
 * interval around the last instant queried.
 */
final class CronSchedule implements WindowThen.Schedule {

    private final ZoneId zone;
    private final ExecutionTime times;
    private final Duration lasts;
    private Opening opening = new Opening(Instant.MIN, Instant.MIN);
    private Opening pause = new Opening(Instant.MIN, Instant.MIN);

    CronSchedule(ZoneId zone, String cron, Duration lasts) {
        this.zone = zone;
        this.lasts = lasts;
        CronParser parser = new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));
        times = ExecutionTime.forCron(parser.parse(cron));
    }

    @Override
    public Optional<Opening> at(Instant instant) {
        if (!opening.holds(instant) && !pause.holds(instant)) {
            look(instant);
        }
        return opening.holds(instant) ? Optional.of(opening) : Optional.empty();
    }

    private void look(Instant instant) {
        ZonedDateTime minute = instant.atZone(zone).truncatedTo(ChronoUnit.MINUTES);
        // lastExecution returns only earlier times, so query from the next minute to include the current one.
        Stream.concat(
                        times.lastExecution(minute.plusMinutes(1)).map(ZonedDateTime::toInstant).stream(),
                        skipped(zone.getRules().previousTransition(instant.plusNanos(1))))
                .max(Comparator.naturalOrder())
                .ifPresent(from -> opening = new Opening(from, from.plus(lasts)));
        if (!opening.holds(instant)) {
            Instant next = Stream.concat(
                            times.nextExecution(minute).map(ZonedDateTime::toInstant).stream(),
                            skipped(zone.getRules().nextTransition(instant)))
                    .min(Comparator.naturalOrder())
                    .orElse(Instant.MAX);
            pause = new Opening(instant, next);
        }
    }

    /**
     * Returns the instant of a daylight saving transition if the window would have opened in the hour that the
     * transition skips.
     */
    private Stream<Instant> skipped(@Nullable ZoneOffsetTransition change) {
        if (change == null || !change.isGap()) {
            return Stream.empty();
        }
        // Evaluate the skipped local times in UTC, because they do not exist in the window's zone.
        ZonedDateTime end = change.getDateTimeAfter().atZone(ZoneOffset.UTC);
        return times
                .nextExecution(change.getDateTimeBefore().atZone(ZoneOffset.UTC).minusNanos(1))
                .filter(next -> next.isBefore(end))
                .map(next -> change.getInstant())
                .stream();
    }
}
