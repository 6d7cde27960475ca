package io.convoy.wave.people;

import io.convoy.audit.AuditLog;
import io.convoy.database.KeyedTasksFactory;
import io.convoy.database.KeyedTasks;
import io.convoy.program.decide.Roster;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Caches the latest forecast of the stored program for frequently viewed pages. The forecast always belongs to the
 * current program; if clusters have progressed since, it is refreshed in the background.
 *
 * <p>Refreshing takes at most 5 % of the time, regardless of the program's size.
 */
@ApplicationScoped
public class Prospects {

    private static final String PROGRAM = "the program";
    private static final int SIMULATED_CLUSTERS = 40_000;
    private static final Duration FRESH = Duration.ofMinutes(1);
    /** The maximum age if nothing has happened, because the passing of time alone changes little. */
    private static final Duration FRESH_WHILE_NOTHING_HAPPENS = Duration.ofMinutes(10);

    private static final int REST = 20;

    private final Forecasts forecasts;
    private final AuditLog audit;
    private final Clock clock;
    private final KeyedTasks<String> tasks;
    private volatile @Nullable Kept kept;

    /**
     * The cached forecast.
     *
     * @param auditSequence the last audit entry at the time of the simulation
     * @param computeTime how long the simulation took
     */
    private record Kept(Prospect prospect, long sequence, Duration took) {
        boolean isOf(Roster roster) {
            return prospect.roster() == roster;
        }

        boolean isOld(Instant now, long present) {
            Duration fresh = sequence == present ? FRESH_WHILE_NOTHING_HAPPENS : FRESH;
            Duration rest = took.multipliedBy(REST);
            return prospect.at().plus(rest.compareTo(fresh) > 0 ? rest : fresh).isBefore(now);
        }
    }

    Prospects(Forecasts forecasts, AuditLog audit, Clock clock, KeyedTasksFactory background) {
        this.forecasts = forecasts;
        this.audit = audit;
        this.clock = clock;
        this.tasks = background.create("Simulating");
    }

    /**
     * Returns the cached forecast. It is empty if the program has just changed and the new forecast is not ready within
     * the timeout.
     */
    public Optional<Prospect> recent(Duration patience) {
        Roster present = forecasts.roster();
        Kept known = kept;
        if (known == null || !known.isOf(present)) {
            await(tasks.submitAfterCurrent(PROGRAM, () -> renew(present)), patience);
        } else if (known.isOld(clock.instant(), audit.lastSequence())) {
            tasks.submitIfIdle(PROGRAM, this::renew);
        }
        return Optional.ofNullable(kept).filter(one -> one.isOf(present)).map(Kept::prospect);
    }

    /** Refreshes the forecast unless a concurrent caller has already done so for this roster. */
    private void renew(Roster wanted) {
        Kept known = kept;
        if (known == null || !known.isOf(wanted)) {
            renew();
        }
    }

    private void renew() {
        long sequence = audit.lastSequence();
        long begin = System.nanoTime();
        Standpoint standpoint = forecasts.standpoint();
        Prospect made = standpoint.prospect(standpoint.runs(SIMULATED_CLUSTERS));
        kept = new Kept(made, sequence, Duration.ofNanos(System.nanoTime() - begin));
    }

    private static void await(CompletableFuture<Void> end, Duration patience) {
        try {
            end.get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            // The next caller gets the forecast, or its failure is in the log.
            return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
