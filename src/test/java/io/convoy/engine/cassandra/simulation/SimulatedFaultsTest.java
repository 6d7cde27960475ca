package io.convoy.engine.cassandra.simulation;

import static io.convoy.engine.cassandra.simulation.ConnectionContract.KEYSPACE;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.SimulatedConnections;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.simulation.OnVirtualTime;
import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** {@link RealFaultsIT} checks the same contract on real servers. */
@ExtendWith(OnVirtualTime.class)
class SimulatedFaultsTest {

    @Test
    void simulatedNodesLoseWhatRealOnesLose() {
        VirtualTime.reset();
        new SimulatedNodes().verify();
    }

    private static final class SimulatedNodes extends FaultContract {
        private final SimulatedCluster cluster = new SimulatedCluster(ClusterShape.SMALL, new Random(1));
        private final Server oldNode = cluster.ring.join(OLD_NODE, "old", "r1", List.of("-5000"));
        private final Server newNode = cluster.ring.join(NEW_NODE, "new", "r1", List.of("5000"));
        private final ServerRing.Table table =
                cluster.ring.createTable(KEYSPACE, "t", 1 << 20, SimulatedCluster.DEFAULT_GC_GRACE);
        private final ClusterConnections connections =
                new SimulatedConnections(cluster).forCluster(TestClusters.orders());

        SimulatedNodes() {
            cluster.ring.replicate(KEYSPACE, TestClusters.perDatacenter("old", 1, "new", 1));
        }

        @Override
        ClusterConnections connections() {
            return connections;
        }

        @Override
        void write(int id) {
            cluster.clients.write(cluster.rows.findOrAdd(table, id), Cell.Kind.VALUE, newNode, false);
        }

        @Override
        Set<Integer> readRowsOn(String address) {
            Server server = cluster.findRunning(address).orElseThrow();
            return cluster.rows
                    .listAll()
                    .filter(row -> row.readOn(server).isValue())
                    .map(row -> (int) row.token)
                    .collect(Collectors.toSet());
        }

        @Override
        void cutPowerOfOldNode() {
            cluster.rows.loseUnsyncedWrites(oldNode);
            cluster.stop(oldNode);
        }

        @Override
        void startOldNodeAndReplaceNewNode() {
            cluster.resume(oldNode);
            cluster.membership.destroy(newNode);
            cluster.membership.replace(newNode, NEW_NODE);
        }

        @Override
        void await(BooleanSupplier condition) {
            letPass(Duration.ofMinutes(1));
            assertThat(condition.getAsBoolean()).isTrue();
        }

        @Override
        void letPass(Duration time) {
            Instant end = VirtualTime.now().plus(time);
            VirtualTime.advanceTo(() -> end);
        }
    }
}
