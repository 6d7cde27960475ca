package io.convoy.engine.cassandra.rows;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Provides the progress of token subranges in which rows differ between the datacenters, for tests in other packages.
 */
public final class SampleSubrangeProgress {

    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    private static final RowKey KEY = new RowKey(new PartitionKey(List.of("0000002a")), List.of());

    private SampleSubrangeProgress() {}

    public static SubrangeProgress withDifferentRow() {
        return withSuspect(new SuspectRow(17, "amount:left has 1", 5, NOON, NOON.plusSeconds(20), 3));
    }

    public static SubrangeProgress withRowOnlyOnTheLeft(Instant writtenAt) {
        return withSuspect(new SuspectRow(
                17,
                "amount:right lacks",
                writtenAt.toEpochMilli() * 1_000,
                NOON,
                NOON.plusSeconds(20),
                3,
                Optional.empty(),
                Optional.empty(),
                Optional.of(new ValueVersions(ValueVersions.Relation.ONLY_LEFT))));
    }

    public static SubrangeProgress withChangingRow() {
        return withSuspect(new SuspectRow(17, "amount:left has 1", 5, NOON, NOON.plus(Duration.ofMinutes(2)), 1));
    }

    /**
     * Returns a subrange with the given number of constantly changing rows, followed by rows that have not been read.
     */
    public static SubrangeProgress withChangingRows(int rows) {
        SuspectRow changingRow = new SuspectRow(17, "clicks:1", 5, NOON, NOON.plus(Duration.ofMinutes(2)), 1);
        Map<RowKey, SuspectRow> suspects = new HashMap<>();
        for (int row = 0; row < rows; row++) {
            suspects.put(new RowKey(new PartitionKey(List.of("%08x".formatted(row))), List.of()), changingRow);
        }
        return new SubrangeProgress(17, Optional.of(KEY), 10, false, 0, "", suspects);
    }

    /** Returns a subrange whose comparison stopped after a row with a composite partition key. */
    public static SubrangeProgress interrupted() {
        RowKey lastKey = new RowKey(new PartitionKey(List.of("01ff", "")), List.of("", "2a"));
        return new SubrangeProgress(
                -42, Optional.of(lastKey), 1_000, false, 2, "too slow", Map.of(lastKey, suspect(), KEY, suspect()));
    }

    private static SuspectRow suspect() {
        return new SuspectRow(17, "amount:left has 1", Long.MIN_VALUE, NOON, NOON, 1);
    }

    private static SubrangeProgress withSuspect(SuspectRow suspect) {
        return new SubrangeProgress(0, Optional.empty(), 10, true, 0, "", Map.of(KEY, suspect));
    }
}
