package io.convoy.engine.cassandra.rebuild;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.OldDatabase;
import io.convoy.migration.execution.store.JsonStepMemory;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests an upgrade during runs whose step memory was stored as text, as it was up to schema version 35. */
@Tag("slow")
class RebuildMemoryUpgradeTest {

    private static final String RUN = "00000000-0000-0000-0000-000000000001";

    private static final String UNDER_WAY = """
            insert into run (id, cluster, wave, plan_revision, plan_digest, state, step, direction, reason, epoch,
                             created_at, changed_at, started_by)
            values ('%1$s', 'orders', 'pilot', 1, 'abc', 'WAITING', 0, 'FORWARD', '', 0, now(), now(), 'ann');
            insert into step_attempt (run, step, direction, number, epoch, started_at, notes, memory) values
            ('%1$s', 'rebuild', 'FORWARD', 1, 0, now(), '[]',
             '{"done|10.0.0.7|host-7|orders|10.0.0.1":"ring-1:ff01","open|10.0.0.8":"orders|10.0.0.2|0|0|0|0:9"}'),
            ('%1$s', 'leave-clients', 'FORWARD', 1, 0, now(), '[]', '{"members":"one\\ntwo","begun":"noon"}');
            """;

    @Test
    void aRebuildKeepsItsStreamedRangesAndOtherStepsRestart() throws SQLException {
        OldDatabase database = new OldDatabase("memories", "31");
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            statement.execute(UNDER_WAY.formatted(RUN));
            database.upgrade();

            ResultSet memories = statement.executeQuery("select step, memory from step_memory");

            assertThat(memories.next()).isTrue();
            assertThat(memories.getString("step")).isEqualTo("rebuild");
            assertThat(new JsonStepMemory(Optional.of(memories.getString("memory")))
                            .deserialize(RebuildMemory.class)
                            .orElseThrow()
                            .get())
                    .hasValue(new RebuildMemory(
                            List.of(new RebuildMemory.LegacyStreamedRanges(
                                    "10.0.0.7", "host-7", "orders", "10.0.0.1", "ring-1", "ff01")),
                            Map.of(),
                            Optional.empty(),
                            Optional.empty()));
            assertThat(memories.next()).isFalse();
        }
    }
}
