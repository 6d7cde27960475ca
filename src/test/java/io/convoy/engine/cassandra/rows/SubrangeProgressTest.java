package io.convoy.engine.cassandra.rows;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SubrangeProgressTest {

    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");

    /** The scan has stopped at the token -42. */
    @ParameterizedTest
    @ValueSource(longs = {-41, -26, -25, 1L << 60, Long.MAX_VALUE})
    void thePiecesOfASplitCoverTheSubrangeAndKeepTheResumePoint(long until) {
        SubrangeProgress progress = SampleSubrangeProgress.interrupted();
        Map<TokenSubrange, SubrangeProgress> pieces = progress.split(new TokenSubrange(-100, until));

        long covered = -100;
        for (TokenSubrange piece : pieces.keySet()) {
            assertThat(piece.after()).isEqualTo(covered).isLessThan(piece.until());
            covered = piece.until();
        }
        assertThat(covered).isEqualTo(until);
        assertThat(pieces).hasSizeBetween(2, 17).hasEntrySatisfying(new TokenSubrange(-100, -42), head -> assertThat(
                        head.last())
                .isEqualTo(progress.last()));
    }

    @Test
    void aDifferingCounterIsShownWithItsDirectionAndBothValues() {
        assertThat(confirm(withCounter()).describeDifferences("old", "new"))
                .containsExactly("0x2a (hits: newer in new, 13 in old, 14 in new)");
    }

    @Test
    void aRowThatStillDiffersGetsOneMoreRepairAcrossDatacenters() {
        Set<Long> token = Set.of(17L);
        SubrangeProgress afterFirst = confirm(confirm(withCounter()).afterReconciliation(token, token));
        SubrangeProgress afterSecond = confirm(afterFirst.afterReconciliation(token, token));

        assertThat(afterFirst.listDifferingRowTokens(false)).containsExactly(17L);
        assertThat(afterSecond.listDifferingRowTokens(false)).isEmpty();
        assertThat(afterSecond.differingKeys()).hasSize(1);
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
