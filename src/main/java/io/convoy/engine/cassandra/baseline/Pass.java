package io.convoy.engine.cassandra.baseline;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * One pass over one keyspace.
 *
 * @param isLast whether the clients had left its origin when it was opened
 * @param events describes what had happened before it
 * @param tables restricts the pass unless it is empty
 * @param usesAllSources whether each replica pulls from every replica of the origin, and not only from its own sources
 * @param bytesPerNode the size of its data on the fullest source
 * @param openedAt is the same for the keyspaces that became due together
 */
public record Pass(
        String keyspace,
        boolean isLast,
        Reason reason,
        String events,
        Set<String> tables,
        boolean usesAllSources,
        long bytesPerNode,
        Instant openedAt,
        Optional<Result> result) {

    /** Why a pass is due. */
    public enum Reason {
        INCOMPLETE_COPY("to complete the copy"),
        FIRST("the one pass before clients move"),
        COUNTED_LOSS("after a counted loss"),
        TIME_LEFT("a repetition within the time allowed"),
        STRICT_GATE("the approved plan allows no stale rows"),
        TRANSACTIONS("for the tables with transactions"),
        CLIENTS_LEFT("the last pass, after the clients had left"),
        CLIENTS_RETURNED("clients had returned after the last pass");

        private final String text;

        Reason(String text) {
            this.text = text;
        }
    }

    /**
     * The end of a pass.
     *
     * @param startedAt the time of the {@link LossLog} before its first pull
     * @param worked the time for which its pulls ran
     */
    public record Result(Instant startedAt, Instant endedAt, Duration worked) {}

    public Pass {
        tables = Collections.unmodifiableSet(new TreeSet<>(tables));
    }

    public Pass withResult(Result ended) {
        return new Pass(
                keyspace, isLast, reason, events, tables, usesAllSources, bytesPerNode, openedAt, Optional.of(ended));
    }

    Pass asNotLast() {
        return new Pass(keyspace, false, reason, events, tables, usesAllSources, bytesPerNode, openedAt, result);
    }

    public boolean coversKeyspace() {
        return tables.isEmpty() && result.isPresent();
    }

    public Duration measureWork() {
        return result.map(Result::worked).orElse(Duration.ZERO);
    }

    public String describeReason() {
        return reason.text + (usesAllSources ? ", from every replica" : "") + (events.isEmpty() ? "" : ": " + events);
    }

    String describeSubject() {
        return keyspace + (tables.isEmpty() ? "" : " (" + String.join(", ", tables) + ")");
    }
}
