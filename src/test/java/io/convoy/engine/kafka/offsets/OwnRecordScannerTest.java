package io.convoy.engine.kafka.offsets;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.execution.store.JsonNotes;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnRecordScannerTest {

    private final MirroredLogs logs = new MirroredLogs();
    private final OwnRecordScanner scanner = new OwnRecordScanner(
            new MirrorRoute("old", "new", ""), logs.source.asTopicLogs(), logs.copy.asTopicLogs(), JsonNotes.empty());

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void recordsBehindAnOpenTransactionAreComparedWhenItEnds(boolean hasOwnRecord) {
        scan();
        logs.copy.openTransaction = logs.copy.end;
        mirrorRecord();
        if (hasOwnRecord) {
            logs.copy.append(0, 7, 7);
        }
        mirrorRecord();
        assertThat(scan()).isEmpty();
        assertThat(scan()).isEmpty();

        logs.copy.openTransaction = Long.MAX_VALUE;

        assertThat(scan()).hasSize(hasOwnRecord ? 1 : 0);
    }

    @Test
    void aPartitionIsRememberedUntilItsLastOwnRecordExpires() {
        scan();
        logs.copy.append(0, 7, 7);
        mirrorRecord();
        scan();
        long second = logs.copy.append(0, 8, 8);
        mirrorRecord();
        scan();

        logs.copy.deleteBefore(second);
        assertThat(scan()).containsExactly("orders");

        logs.copy.deleteBefore(logs.copy.end);
        mirrorRecord();
        assertThat(scan()).isEmpty();
    }

    private void mirrorRecord() {
        logs.append(0, 1, logs.source.end);
        logs.copy.end++;
    }

    private Set<String> scan() {
        scanner.scan(topic -> true);
        return TopicOwnership.load(scanner.notes()).listWrittenTopics();
    }
}
