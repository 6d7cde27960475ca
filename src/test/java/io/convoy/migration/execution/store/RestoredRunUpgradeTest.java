package io.convoy.migration.execution.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.OldDatabase;
import io.convoy.migration.execution.notes.RestoredRecord;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RestoredRunUpgradeTest {

    @Test
    void onlyAnUnfinishedRunFromBeforeARestoreIsMarked() throws SQLException {
        OldDatabase database = new OldDatabase("restored_runs", "196");
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("""
                    insert into audit_entry (sequence, at, actor, act, subject, details, previous, hash)
                    values (1, '2026-02-01Z', 'convoy', 'database.restored', 'backup:x', '{}', '', '');
                    insert into run (id, cluster, wave, plan_revision, plan_digest, state, step, direction, reason,
                                     epoch, created_at, changed_at, started_by)
                    select gen_random_uuid(), name, 'all', 1, '', state, 0, 'FORWARD', '', 1, at::timestamptz, now(), 'ann'
                    from (values ('restored', 'PAUSED', '2026-01-01'), ('ended', 'SUCCEEDED', '2026-01-01'),
                                 ('later', 'PAUSED', '2026-03-01')) as runs (name, state, at)
                    """);

            database.upgrade();

            try (ResultSet rows = statement.executeQuery(
                    "select cluster, name, note from run_note join run on run.id = run_note.run")) {
                assertThat(rows.next()).isTrue();
                assertThat(rows.getString(1)).isEqualTo("restored");
                Map<String, String> stored = Map.of(rows.getString(2), rows.getString(3));
                assertThat(RestoredRecord.awaitsComparison(new JsonNotes(prefix -> stored)))
                        .isTrue();
                assertThat(rows.next()).isFalse();
            }
        }
    }
}
