package io.convoy.engine.cassandra.rows;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SubrangeProgressTest {

    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");

    @Test
    void aDifferingCounterIsShownWithItsDirectionAndBothValues() {
        assertThat(confirm(withCounter()).describeDifferences("old", "new"))
                .containsExactly("0x2a (hits: newer in new, 13 in old, 14 in new)");
    }

    private static SubrangeProgress withCounter() {
        return SubrangeProgress.notStarted()
                .withSuspects(Map.of(
                        RowKey.fromString("2a"),
                        SuspectRow.of(17, readDifference().orElseThrow(), NOON)));
    }

    private static SubrangeProgress confirm(SubrangeProgress progress) {
        Map<RowKey, SuspectRow> rows = new HashMap<>(progress.suspects());
        for (Instant time : List.of(NOON.plusSeconds(10), NOON.plusSeconds(20))) {
            rows.replaceAll(
                    (key, row) -> row.afterRecheck(readDifference(), time).orElseThrow());
        }
        return progress.withSuspects(rows);
    }

    private static Optional<RowDifference> readDifference() {
        return RowDifference.of(
                new RowPair(createRow(13), createRow(14), false, true),
                List.of(new DataColumn("hits", 0, "writetime", false)));
    }

    /** The count is also the write time. */
    private static RowValues createRow(long count) {
        return position -> position < 2 ? ByteBuffer.allocate(Long.BYTES).putLong(0, count) : null;
    }
}
