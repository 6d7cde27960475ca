package io.convoy.migration.execution.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import io.convoy.OldDatabase;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Progress;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests an upgrade during runs whose attempts and differences were stored as text, as they were up to schema version
 * 37.
 */
@Tag("slow")
class AttemptRowsUpgradeTest {

    private static final String UNDER_WAY = """
            insert into run (id, cluster, wave, plan_revision, plan_digest, state, step, direction, reason, epoch,
                             created_at, changed_at, started_by, differences)
            values ('%1$s', 'orders', 'pilot', 1, 'abc', 'WAITING', 0, 'FORWARD', '', 0, now(), now(), 'ann', '%2$s');
            insert into step_attempt (run, step, direction, number, epoch, started_at, notes, progress)
            values ('%1$s', 'rebuild', 'FORWARD', 1, 0, now(), '["it''s \\u0000 odd"]',
                    '{"detail":"half of it","fraction":0.5,"parts":[]}');
            insert into run_watch (run, due_at, soonest_at, step, seen)
            values ('%1$s', 'infinity', 'infinity', 0, '%2$s');
            """.formatted(
                    "00000000-0000-0000-0000-000000000001",
                    "[{\"subject\":\"keyspace ads\",\"found\":\"there\",\"expected\":\"absent\"}]");

    private final AttemptJsonCodec text = new AttemptJsonCodec(
            JsonMapper.builder().addModule(new Jdk8Module()).build());

    @Test
    void attemptsAndDifferencesAreReadAsTheyWereWritten() throws SQLException {
        OldDatabase database = new OldDatabase("old_rows", "37");
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            statement.execute(UNDER_WAY);

            database.upgrade();

            ResultSet row = statement.executeQuery("""
                    select notes, progress, differences, seen, told, pg_typeof(notes)
                    from run join step_attempt on step_attempt.run = id join run_watch on run_watch.run = id
                    """);
            assertThat(row.next()).isTrue();
            assertThat(text.readNotes(row.getString(1))).containsExactly("it's \0 odd");
            assertThat(text.readProgress(row.getString(2))).isEqualTo(Progress.of("half of it", 0.5, List.of()));
            List<Difference> differences = List.of(new Difference("keyspace ads", "there", "absent"));
            assertThat(DifferenceJsonCodec.read(row.getString(3))).isEqualTo(differences);
            assertThat(DifferenceJsonCodec.read(row.getString(4))).isEqualTo(differences);
            assertThat(DifferenceJsonCodec.read(row.getString(5))).isEmpty();
            assertThat(row.getString(6)).isEqualTo("json");
        }
    }
}
