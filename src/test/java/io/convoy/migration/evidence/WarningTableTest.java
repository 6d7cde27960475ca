package io.convoy.migration.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.notes.RecordedWarning;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.store.JsonNotes;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class WarningTableTest {

    @Test
    void theEvidenceKeepsTheFirstWarningOfEachKindAndNoQuestion() {
        RunNotes notes = JsonNotes.empty();
        RecordedWarning.recordNew(notes, List.of(RunCode.ANSWER_AWAITED.toCondition("Ready?")), Instant.EPOCH);
        assertThat(TroubleTables.listIn(notes)).isEmpty();

        for (String text : List.of("9 days", "10 days")) {
            RecordedWarning.recordNew(
                    notes, List.of(CassandraCode.REPAIRS_PAUSED_TOO_LONG.toCondition(text)), Instant.EPOCH);
        }
        assertThat(TroubleTables.listIn(notes))
                .singleElement()
                .asString()
                .contains("9 days")
                .doesNotContain("10 days");
    }
}
