package io.convoy.engine.cassandra.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.connection.SimulatedConnections;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.simulation.SimulatedRings;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.simulation.OnVirtualTime;
import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OnVirtualTime.class)
class ReplicaRepairTest {
    @Test
    void aNodeInOverAThousandReplicaSetsIsRepairedInAboutAHundredCommands() {
        VirtualTime.reset();
        try (SimulatedConnections connections = SimulatedRings.connectToLargeRing(2.5e9)) {
            RepairClusterSnapshot snapshot =
                    RepairClusterSnapshot.read(connections.forCluster(TestClusters.orders()), new RepairCommandCache());
            VerifyDatacenter step =
                    new VerifyDatacenter("new", "old", List.of("shop"), Optional.empty(), Optional.of(true));
            ReplicaRepair repair = new ReplicaRepair(
                    Set.of(snapshot.ring().peersIn("new").get(0).hostId()), Set.of("shop"), Optional.empty());
            Map<String, KeyspaceRepairProgress> progress = new HashMap<>();

            repair.advance(
                    step,
                    snapshot,
                    progress,
                    8,
                    () -> Optional.of(Duration.ofHours(1)),
                    table -> false,
                    connections.executor());

            assertThat(progress.values()).singleElement().satisfies(keyspace -> {
                assertThat(keyspace.commandCount()).isBetween(80, 120);
                assertThat(keyspace.running()).hasSize(1);
            });
        }
    }
}
