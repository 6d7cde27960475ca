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
    private static final Duration MAX_PRECISE_ROUND_TRIP = Duration.ofMillis(20);

    private static final Duration MAX_SAMPLE_AGE = Duration.ofSeconds(10);

    /** The database's time at the moment when {@link System#nanoTime()} was {@code nanos}. */
    private record TimeSample(Instant databaseTime, long nanos) {

        Instant now() {
            return databaseTime.plusNanos(System.nanoTime() - nanos);
        }
    }

    private final AtomicReference<@Nullable TimeSample> lastSample = new AtomicReference<>();
    private final DataSource dataSource;

    DatabaseClock(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    @Override
    public Instant instant() {
        TimeSample sample = lastSample.get();
        return (sample == null ? takeFirstSample() : sample).now();
    }

    /**
     * Synchronises this clock with a timestamp that the database has just returned.
     *
     * @param databaseTime the returned timestamp
     * @param requestNanos {@link System#nanoTime()} when the query was sent
     */
    public void synchronize(Instant databaseTime, long requestNanos) {
        long responseNanos = System.nanoTime();
        TimeSample sample = new TimeSample(databaseTime, requestNanos + (responseNanos - requestNanos) / 2);
        lastSample.updateAndGet(previous ->
                shouldReplaceSample(previous, responseNanos - requestNanos, responseNanos) ? sample : previous);
    }

    /** Returns how far the local clock is ahead of the database's clock. The result is negative if it is behind. */
    public Duration localClockOffset() {
        return Duration.between(instant(), Clock.systemUTC().instant());
    }

    private static boolean shouldReplaceSample(@Nullable TimeSample previous, long roundTripNanos, long responseNanos) {
        return previous == null
                || roundTripNanos <= MAX_PRECISE_ROUND_TRIP.toNanos()
                || responseNanos - previous.nanos() > MAX_SAMPLE_AGE.toNanos();
    }

    private TimeSample takeFirstSample() {
        long requestNanos = System.nanoTime();
        try (Connection connection = dataSource.getConnection();
                PreparedStatement statement = connection.prepareStatement("select clock_timestamp()");
                ResultSet resultSet = statement.executeQuery()) {
            resultSet.next();
            synchronize(resultSet.getObject(1, OffsetDateTime.class).toInstant(), requestNanos);
        } catch (SQLException e) {
            throw new IllegalStateException("The current time cannot be read from the database", e);
        }
        return java.util.Objects.requireNonNull(lastSample.get());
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
