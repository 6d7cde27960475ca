package io.convoy.cassandra.verify;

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
record RepairTries(int failures, SortedSet<String> tables, String why) {

    private static final int MOST = 6;

    static final RepairTries NONE = new RepairTries(0, Collections.emptySortedSet(), "");

    RepairTries saw(String state) {
        SortedSet<String> seen = new TreeSet<>(tables);
        seen.add(state);
        return new RepairTries(failures, seen, why);
    }

    RepairTries failed(String cause) {
        return new RepairTries(failures + 1, tables, cause);
    }

    boolean exhausted() {
        return failures >= MOST;
    }

    boolean tablesChanged() {
        return tables.size() > 1;
    }
}
