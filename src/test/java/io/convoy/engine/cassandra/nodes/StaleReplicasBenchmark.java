package io.convoy.engine.cassandra.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import io.convoy.engine.cassandra.connection.PlainRebuild;
import io.convoy.engine.cassandra.connection.RebuildTableFixture;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.engine.cassandra.leases.InMemoryLeases;
import io.convoy.engine.cassandra.leases.RebuildStreamThrottle;
import io.convoy.engine.cassandra.leases.WithdrawnReplicas;
import io.convoy.engine.cassandra.model.OwnedRange;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.engine.cassandra.rebuild.RebuildHandler;
import io.convoy.engine.cassandra.rebuild.RebuildSettings;
import io.convoy.engine.cassandra.verify.RepairKeyspaceHandler;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.Replication;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Prints how many rows written at quorum each source selection rule loses on real nodes when the nearest replica is
 * stale.
 */
class StaleReplicasBenchmark {

    private static final String OLD = "dc_old";
    private static final String NEW = "dc_moved";

    /** Each keyspace is named after its source selection rule and its replication factor in the new datacenter. */
    private static final List<String> KEYSPACES =
            List.of("plain_3", "position_3", "convoy_3", "plain_1", "position_1", "convoy_1");

    private final LabCluster source = TestLab.source();
    private final LabCluster target =
            TestLab.lab().defineCassandraCluster(TestLab.CLUSTER, TestLab.ordersInOneRack(NEW, "r3"));
    private final CassandraRig rig = new CassandraRig(TestLab.CLUSTER, source.addresses());

    @Test
    void rowsThatAreMissingAtLocalQuorum() throws Exception {
        RebuildTableFixture tables = new RebuildTableFixture(rig, source);
        KEYSPACES.forEach(keyspace -> tables.createKeyspace(keyspace, 3));
        tables.loseWritesOnTheThirdNode(KEYSPACES);
        target.start();
        setReplication("system_auth", 3);
        rig.completeStep(
                new RepairKeyspaceHandler(rig.connections()), new RepairKeyspace("system_auth", List.of(OLD, NEW)));
        for (String keyspace : KEYSPACES) {
            setReplication(keyspace, keyspace.endsWith("3") ? 3 : 1);
            rebuildKeyspace(keyspace);
            int rowsFound = rig.readIds(keyspace + ".t", target.addresses().get(0), ConsistencyLevel.LOCAL_QUORUM)
                    .size();
            System.out.printf(
                    "BENCH %s: %d of %d rows are missing%n",
                    keyspace, RebuildTableFixture.STALE_ROWS - rowsFound, RebuildTableFixture.STALE_ROWS);
        }
        rig.close();
    }

    private void rebuildKeyspace(String keyspace) throws Exception {
        if (keyspace.startsWith("plain")) {
            target.addresses().forEach(new PlainRebuild(rig, keyspace)::rebuildNode);
        } else if (keyspace.startsWith("position")) {
            rebuildByPosition(keyspace);
        } else {
            RebuildStreamThrottle throttle = new RebuildStreamThrottle(new InMemoryLeases(), rig.connections());
            rig.completeStep(
                    new RebuildHandler(
                            rig.connections(),
                            RebuildSettings.DEFAULT,
                            throttle,
                            new WithdrawnReplicas(new InMemoryLeases()),
                            anyRun -> false),
                    new RebuildDatacenter(NEW, OLD, List.of(keyspace), 3));
        }
    }

    /**
     * Rebuilds so that the first new replica of a range reads from the first old replica, the second from the second,
     * and so on.
     */
    private void rebuildByPosition(String keyspace) throws Exception {
        for (OwnedRange ownedRange : storageService(source.addresses().get(0)).readRanges(keyspace)) {
            List<String> sourceReplicas = ownedRange.replicas().stream()
                    .filter(source.addresses()::contains)
                    .toList();
            List<String> targetReplicas = ownedRange.replicas().stream()
                    .filter(target.addresses()::contains)
                    .toList();
            for (int position = 0; position < targetReplicas.size(); position++) {
                // Cassandra 5.0 aborts the next call unless the rebuild history is cleared.
                rig.clusterConnections()
                        .capabilities(targetReplicas.get(position))
                        .deleteAvailableRanges(keyspace);
                assertThat(storageService(targetReplicas.get(position))
                                .startRebuild(
                                        OLD,
                                        keyspace,
                                        List.of(ownedRange.range()),
                                        sourceReplicas.get(position % sourceReplicas.size()))
                                .get())
                        .isEmpty();
            }
        }
    }

    private StorageService storageService(String address) {
        return new StorageService(rig.clusterConnections().jmxNode(address));
    }

    private void setReplication(String keyspace, int replicas) {
        rig.completeStep(
                new SetReplicationHandler(rig.connections()),
                new SetReplication(keyspace, Replication.perDatacenter(Map.of(OLD, 3, NEW, replicas))));
    }
}
