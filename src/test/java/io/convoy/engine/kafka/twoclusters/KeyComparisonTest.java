package io.convoy.engine.kafka.twoclusters;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.model.RecordDigest;
import io.convoy.engine.kafka.offsets.InMemoryLog;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.store.JsonNotes;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyComparisonTest {

    private static final NoteKey<KeyComparison.Cursor> CURSOR = new NoteKey<>("cursor", KeyComparison.Cursor.class);
    private static final int RECORDS = 300_000;
    private static final int BUDGET = 100_000;

    @ParameterizedTest
    @CsvSource({"0, 0, 4", "300000, 0, 8", "0, 300000, 5", "200000, 100000, 8"})
    void aDeletedKeyIsFoundInBoundedStepsHoweverTheLogsAreCompacted(
            int sourceCompacted, int copyCompacted, long readsPerRecord) {
        InMemoryLog source = new InMemoryLog();
        InMemoryLog copy = new InMemoryLog();
        Random random = new Random(1);
        for (int index = 0; index < RECORDS; index++) {
            long key = random.nextInt(RECORDS);
            source.append(index, key, index);
            copy.append(index, key, index);
        }
        source.compactBefore(sourceCompacted);
        copy.compactBefore(copyCompacted);
        // The source has neither key any more, and only the first one's tombstone was copied.
        copy.records.put(5L, new RecordDigest(5, 5, false, -1, 1));
        copy.records.put(280_000L, new RecordDigest(280_000, 280_000, false, -1, 2, true));
        copy.records.put(290_000L, new RecordDigest(290_000, 290_000, false, -2, 3));

        RunNotes notes = JsonNotes.empty();
        notes.put(CURSOR, KeyComparison.Cursor.begin(RECORDS));
        long total = 0;
        KeyComparison comparison;
        do {
            comparison = new KeyComparison(
                    KeyComparison.Log.read(copy, InMemoryLog.PARTITION),
                    KeyComparison.Log.read(source, InMemoryLog.PARTITION),
                    Long.MIN_VALUE,
                    notes.find(CURSOR).orElseThrow());
            long read = comparison.advance(BUDGET);
            total += read;
            notes.put(CURSOR, comparison.toCursor());
            assertThat(read).isLessThan(BUDGET + 2 * KeyComparison.PAGE_RECORDS);
            assertThat(total).isLessThan(readsPerRecord * RECORDS);
            assertThat(comparison.toCursor().candidates())
                    .hasSizeLessThan(KeyComparison.MAX_CANDIDATES + KeyComparison.PAGE_RECORDS);
        } while (comparison.findDeletedKeys().isEmpty());
        assertThat(comparison.findDeletedKeys()).contains(List.of(290_000L));
    }
}
