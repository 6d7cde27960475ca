package io.convoy.engine.cassandra.rows;

import java.time.Instant;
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

    /** Returns a subrange whose comparison stopped after a row with a composite partition key. */
    public static SubrangeProgress interrupted() {
        RowKey lastKey = new RowKey(new PartitionKey(List.of("01ff", "")), List.of("", "2a"));
        return new SubrangeProgress(
                -42, Optional.of(lastKey), 1_000, false, 2, "too slow", Map.of(lastKey, suspect(), KEY, suspect()));
    }

    private static SuspectRow suspect() {
        return new SuspectRow(17, "amount:left has 1", Long.MIN_VALUE, NOON, NOON, 1);
    }
}
