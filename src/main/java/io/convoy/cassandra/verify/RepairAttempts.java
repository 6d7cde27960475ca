package io.convoy.cassandra.verify;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The failed attempts of one repair command, and the states of its keyspace's tables during them.
 *
 * <p>The states are collected over all attempts, because a table that is created and dropped between two polls leaves
 * the state unchanged.
 *
 * @param failures the number of failed attempts
 * @param tableFingerprints the distinct digests of the tables' names and ids
 * @param lastFailure the reason for the latest failure
 */
record RepairAttempts(
        int failures,
        @JsonProperty("tables") SortedSet<String> tableFingerprints,
        @JsonProperty("why") String lastFailure) {

    private static final int MAX_FAILURES = 6;

    static final RepairAttempts NONE = new RepairAttempts(0, Collections.emptySortedSet(), "");

    RepairAttempts withTablesFingerprint(String fingerprint) {
        SortedSet<String> fingerprints = new TreeSet<>(tableFingerprints);
        fingerprints.add(fingerprint);
        return new RepairAttempts(failures, fingerprints, lastFailure);
    }

    RepairAttempts withFailure(String cause) {
        return new RepairAttempts(failures + 1, tableFingerprints, cause);
    }

    boolean hasReachedLimit() {
        return failures >= MAX_FAILURES;
    }

    boolean haveTablesChanged() {
        return tableFingerprints.size() > 1;
    }
}
