package io.convoy.database;

import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A clock that follows the database's time, so that all instances agree regardless of their local clocks.
 *
 * <p>Between synchronisations it advances with {@link System#nanoTime()}, which changes to the system time do not
 * affect.
 */
@Singleton
public class DatabaseClock extends Clock {

    /**
     * The longest round trip that yields a precise sample. A slower sample is used only if the previous one is too old.
     */
    private static final Duration QUICK_ANSWER = Duration.ofMillis(20);

    private static final Duration GOOD_FOR = Duration.ofSeconds(10);

    /** The database's time at the moment when {@link System#nanoTime()} was {@code nanos}. */
    private record Reading(Instant shown, long nanos) {

        Instant now() {
            return shown.plusNanos(System.nanoTime() - nanos);
        }
    }

    private final AtomicReference<@Nullable Reading> last = new AtomicReference<>();
    private final DataSource database;

    DatabaseClock(DataSource database) {
        this.database = database;
    }

    @Override
    public Instant instant() {
        Reading reading = last.get();
        return (reading == null ? firstReading() : reading).now();
    }

    /**
     * Synchronises this clock with a timestamp that the database has just returned.
     *
     * @param databaseTime the returned timestamp
     * @param requestNanos {@link System#nanoTime()} when the query was sent
     */
    public void compare(Instant shown, long asked) {
        long answered = System.nanoTime();
        Reading reading = new Reading(shown, asked + (answered - asked) / 2);
        last.updateAndGet(before -> isBetter(before, answered - asked, answered) ? reading : before);
    }

    /** Returns how far the local clock is ahead of the database's clock. The result is negative if it is behind. */
    public Duration machineAhead() {
        return Duration.between(instant(), Clock.systemUTC().instant());
    }

    private static boolean isBetter(@Nullable Reading before, long took, long answered) {
        return before == null || took <= QUICK_ANSWER.toNanos() || answered - before.nanos() > GOOD_FOR.toNanos();
    }

    private Reading firstReading() {
        long asked = System.nanoTime();
        try (Connection connection = database.getConnection();
                PreparedStatement question = connection.prepareStatement("select clock_timestamp()");
                ResultSet answer = question.executeQuery()) {
            answer.next();
            compare(answer.getObject(1, OffsetDateTime.class).toInstant(), asked);
        } catch (SQLException e) {
            throw new IllegalStateException("The database does not tell the time", e);
        }
        return java.util.Objects.requireNonNull(last.get());
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        return this;
    }
}
