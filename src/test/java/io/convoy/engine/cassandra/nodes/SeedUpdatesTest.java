package io.convoy.engine.cassandra.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SeedUpdatesTest {

    private final RunNotes notes = JsonNotes.empty();
    private final Cluster cluster = TestClusters.orders();
    private final List<NodeOrder> orders = List.of(NodeOrder.ofSeeds(
            cluster,
            "dc_new",
            "5.0.9",
            new PlannedNode("new-1", "a", Optional.of("127.0.2.1"), Optional.empty(), Optional.empty()),
            List.of("127.0.2.2")));

    @Test
    void anUpdateThatKeepsFailingIsLeftToTheOperatorWithItsReason() {
        assertThat(failAt(0).advance(orders)).isPresent();
        assertThat(failAt(61).advance(orders)).isPresent();

        assertThat(failAt(63).advance(orders)).isEmpty();
        assertThat(failAt(63).describeFirstFailure(orders).orElseThrow()).contains("new-1", "read-only file system");
    }

    private SeedUpdates failAt(int second) {
        Instant now = Instant.ofEpochSecond(second);
        return new SeedUpdates(
                order -> new ProvisionState.Failed("read-only file system"),
                new StepContext(
                        StepDriver.RUN,
                        StepDriver.STEP,
                        RunState.Direction.FORWARD,
                        cluster,
                        1,
                        now,
                        now,
                        Optional.empty(),
                        notes));
    }
}
