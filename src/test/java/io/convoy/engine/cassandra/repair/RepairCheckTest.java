package io.convoy.engine.cassandra.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.Stubs;
import io.convoy.engine.cassandra.connection.FakeCassandraConnections;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.verify.OldInconsistencies;
import io.convoy.migration.aftercare.AftercareSettings;
import io.convoy.migration.aftercare.MovedCluster;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.TestStreams;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.program.aftercare.InMemoryItemContext;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RepairCheckTest {

    @Test
    void theRepairsOwnerLearnsWhichTablesWereInconsistent() {
        RunNotes notes = JsonNotes.empty();
        MovedCluster cluster = new InMemoryItemContext(TestClusters.orders()).cluster();
        AftercareSettings settings = Stubs.create(AftercareSettings.class, (method, arguments) -> Duration.ofDays(7));
        try (FakeCassandraConnections connections = new FakeCassandraConnections(cluster.after())) {
            RepairCheck check = new RepairCheck(connections, settings, new TestStreams(), run -> notes);
            assertThat(check.defineItems(cluster).get(0).instructions()).doesNotContain("reconciled");

            notes.put(
                    new NoteKey<>("old-inconsistencies", OldInconsistencies.class),
                    new OldInconsistencies(Map.of("shop.carts", 2L, "shop.orders", 40L)));

            assertThat(check.defineItems(cluster).get(0).instructions())
                    .contains("42 rows", "shop.orders: 40, shop.carts: 2");
        }
    }
}
