package io.convoy.api.metrics;

import io.convoy.database.DatabaseFailure;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jboss.logging.Logger;
import org.jboss.logging.Logger.Level;

/**
 * Caches one reading for ten seconds, so that all metrics of a scrape share it. A failed reading is cached too: its
 * metrics are NaN, and the scrape still returns all other metrics while the database is unavailable.
 */
final class Lately<T> {

    private static final Logger LOG = Logger.getLogger(Lately.class);

    private static final long FRESH_NANOS = Duration.ofSeconds(10).toNanos();

    private final Supplier<T> source;
    private Optional<T> known = Optional.empty();
    private long since = System.nanoTime() - FRESH_NANOS - 1;

    Lately(Supplier<T> source) {
        this.source = source;
    }

    double figure(ToDoubleFunction<T> of) {
        return present().map(of::applyAsDouble).orElse(Double.NaN);
    }

    private synchronized Optional<T> present() {
        if (System.nanoTime() - since > FRESH_NANOS) {
            known = read();
            since = System.nanoTime();
        }
        return known;
    }

    private Optional<T> read() {
        try {
            return Optional.of(source.get());
        } catch (RuntimeException e) {
            // An unavailable database is logged at debug level only, because other components report it.
            LOG.logf(
                    DatabaseFailure.findIn(e).isPresent() ? Level.DEBUG : Level.WARN,
                    e,
                    "Convoy's metrics could not be read");
            return Optional.empty();
        }
    }
}
