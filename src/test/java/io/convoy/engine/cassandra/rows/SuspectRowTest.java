package io.convoy.engine.cassandra.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.rows.RowDifference.ColumnMismatch;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SuspectRowTest {

    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    private static final RowDifference LOST = new RowDifference(List.of(
            new ColumnMismatch("amount:right has 5", 10, 5, new ValueVersions(ValueVersions.Relation.LEFT_NEWER))));

    @Test
    void aRarelyPolledRowIsReportedAsDifferentAndNeverAsChanging() {
        SuspectRow second = SuspectRow.of(17, LOST, NOON)
                .afterRecheck(Optional.of(LOST), NOON.plusSeconds(90))
                .orElseThrow();
        SuspectRow third =
                second.afterRecheck(Optional.of(LOST), NOON.plusSeconds(180)).orElseThrow();

        assertThat(second.isConstantlyChanging()).isFalse();
        assertThat(second.isDifferent()).isFalse();
        assertThat(third.isDifferent()).isTrue();
    }
}
