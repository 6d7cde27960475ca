package io.convoy.engine.cassandra.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.OldDatabase;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Convoy is upgraded while two datacenters are compared, up to version 44 of the database. */
@Tag("slow")
class ComparisonUpgradeTest {

    private static final String UNDER_WAY = """
            insert into run (id, cluster, wave, plan_revision, plan_digest, state, step, direction, reason, epoch,
                             created_at, changed_at, started_by)
            values ('%1$s', 'orders', 'pilot', 1, 'abc', 'WAITING', 0, 'FORWARD', '', 0, now(), now(), 'ann');
            insert into step_memory (run, step, direction, memory) values
            ('%1$s', 'verify', 'FORWARD', '{"trees":{"running":{},"results":{},"tries":{}},"slices":{},"seen":"2026"}'),
            ('%1$s', 'repair', 'FORWARD', '{"running":{},"results":{},"tries":{}}'),
            ('%1$s', 'rebuild', 'FORWARD', '{"streamed":[]}');
            """.formatted("00000000-0000-0000-0000-000000000001");

    @Test
    void comparisonsAndRepairsRestartAndOtherMemoryIsKept() throws SQLException {
        OldDatabase database = new OldDatabase("comparisons", "44");
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            statement.execute(UNDER_WAY);
            database.upgrade();

            ResultSet memories = statement.executeQuery("select step from step_memory");

            assertThat(memories.next()).isTrue();
            assertThat(memories.getString("step")).isEqualTo("rebuild");
            assertThat(memories.next()).isFalse();
        }
    }
}
