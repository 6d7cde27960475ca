package io.convoy.database;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether runs are stalled by a database outage, such as a full disk, a lost connection or a read-only server.
 * It logs the outage when it begins, once a minute while it lasts and when it ends, regardless of how many polls fail.
 */
@ApplicationScoped
public class DatabaseOutageReporter {

    private static final Logger LOG = Logger.getLogger(DatabaseOutageReporter.class);

    private static final Duration TOLD_AGAIN_AFTER = Duration.ofMinutes(1);

    private final Clock clock;
    private @Nullable DatabaseOutage standstill;

    DatabaseOutageReporter(Clock clock) {
        this.clock = clock;
    }

    /** Records that a write to the database has failed. */
    public synchronized void lost(@Observes DatabaseTrouble trouble) {
        Instant now = clock.instant();
        if (standstill == null) {
            standstill = DatabaseOutage.begin(now, trouble.reason());
            tell();
        } else {
            standstill = standstill.goesOn(now, trouble.reason());
            if (Duration.between(standstill.toldAt(), now).compareTo(TOLD_AGAIN_AFTER) >= 0) {
                standstill = standstill.told(now);
                tell();
            }
        }
    }

    /** Records that a write to the database has succeeded. */
    public synchronized void written() {
        if (standstill != null) {
            standstill = standstill.relieved(clock.instant());
        }
    }

    /** Ends the outage if the database has recovered. This method is called periodically. */
    public synchronized void review() {
        Instant now = clock.instant();
        if (standstill != null && standstill.isOver(now)) {
            LOG.infof(
                    "The database works again after %d s; runs continue",
                    standstill.lasted(now).toSeconds());
            standstill = null;
        }
    }

    synchronized Optional<DatabaseOutage> standstill() {
        return Optional.ofNullable(standstill);
    }

    /** Returns the delay before a poll that failed because of the database is retried. */
    public synchronized Duration lookAgainAfter() {
        return standstill == null ? DatabaseOutage.SOONEST : standstill.lookAgainAfter(clock.instant());
    }

    private void tell() {
        LOG.warnf(
                "All runs are paused because the database does not work: %s. They continue automatically when it works"
                        + " again",
                java.util.Objects.requireNonNull(standstill).reason());
    }
}
