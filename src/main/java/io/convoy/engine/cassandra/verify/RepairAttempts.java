package io.convoy.engine.cassandra.verify;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The failed attempts of one repair command, and which tables its keyspace had during them. Creating or dropping a
 * table can make a repair fail.
 *
 * <p>The sets of tables are collected over all attempts, because a single attempt can miss a change to the tables: a
 * table that is created and dropped between two polls is never seen.
 *
 * @param failures the number of failed attempts
 * @param tableFingerprints the distinct digests of the tables' names and ids; more than one means that the tables
 *     changed
 * @param lastFailure the reason for the latest failure
 * @param hangs how often the command has been ended because it stood still
 */
record RepairAttempts(
        int failures,
        @JsonProperty("tables") SortedSet<String> tableFingerprints,
        @JsonProperty("why") String lastFailure,
        Optional<Integer> hangs) {

    private static final int MAX_FAILURES = 6;
    private static final Duration FIRST_DEADLINE = Duration.ofMinutes(2);

    static final RepairAttempts NONE = new RepairAttempts(0, Collections.emptySortedSet(), "", Optional.empty());

    RepairAttempts withTablesFingerprint(String fingerprint) {
        SortedSet<String> fingerprints = new TreeSet<>(tableFingerprints);
        fingerprints.add(fingerprint);
        return new RepairAttempts(failures, fingerprints, lastFailure, hangs);
    }

    RepairAttempts withFailure(String cause) {
        return new RepairAttempts(failures + 1, tableFingerprints, cause, hangs);
    }

    RepairAttempts withHang() {
        return new RepairAttempts(failures, tableFingerprints, lastFailure, Optional.of(hangs.orElse(0) + 1));
    }

    /** Returns how long the command may stand still. The time doubles, because some healthy work, such as a flush, shows no activity. */
    Duration standstillDeadline() {
        return FIRST_DEADLINE.multipliedBy(1L << hangs.orElse(0));
    }

    boolean hasReachedLimit() {
        return failures >= MAX_FAILURES;
    }

    boolean haveTablesChanged() {
        return tableFingerprints.size() > 1;
    }
}
