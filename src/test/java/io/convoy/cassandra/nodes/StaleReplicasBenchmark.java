package io.convoy.cassandra.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import io.convoy.cassandra.leases.HeldLeases;
import io.convoy.cassandra.leases.RebuildStreamThrottle;
import io.convoy.cassandra.link.MovedTables;
import io.convoy.cassandra.link.NodeLocalTables;
import io.convoy.cassandra.link.PlainRebuild;
import io.convoy.cassandra.link.StorageService;
import io.convoy.cassandra.model.OwnedRange;
import io.convoy.cassandra.preflight.MoveRig;
import io.convoy.cassandra.rebuild.RebuildHandler;
import io.convoy.cassandra.rebuild.RebuildSettings;
import io.convoy.cassandra.verify.RepairKeyspaceHandler;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.nodes.TestLab;
import io.convoy.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.plan.model.CassandraStep.SetReplication;
import io.convoy.plan.model.Replication;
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
    private final LabCluster target = TestLab.lab().defineCassandraCluster(TestLab.CLUSTER, TestLab.inOneRack(NEW, "r3"));
    private final MoveRig rig = new MoveRig(TestLab.CLUSTER, source.addresses());

    @Test
    void rowsThatAreMissingAtLocalQuorum() throws Exception {
        MovedTables tables = new MovedTables(rig, source);
        KEYSPACES.forEach(keyspace -> tables.make(keyspace, 3));
        tables.loseWritesOnTheThirdNode(KEYSPACES);
        target.start();
        replicate("system_auth", 3);
        rig.complete(new RepairKeyspaceHandler(rig.links()), new RepairKeyspace("system_auth", List.of(OLD, NEW)));
        for (String keyspace : KEYSPACES) {
            replicate(keyspace, keyspace.endsWith("3") ? 3 : 1);
            rebuild(keyspace);
            int found = rig.ids(keyspace + ".t", target.addresses().get(0), ConsistencyLevel.LOCAL_QUORUM)
                    .size();
            System.out.printf(
                    "BENCH %s: %d of %d rows are missing%n",
                    keyspace, MovedTables.STALE_ROWS - found, MovedTables.STALE_ROWS);
        }
        rig.close();
    }

    private void rebuild(String keyspace) throws Exception {
        if (keyspace.startsWith("plain")) {
            target.addresses().forEach(new PlainRebuild(rig, keyspace)::run);
        } else if (keyspace.startsWith("position")) {
            byPosition(keyspace);
        } else {
            RebuildStreamThrottle pace = new RebuildStreamThrottle(new HeldLeases(), rig.links());
            rig.complete(
                    new RebuildHandler(rig.links(), RebuildSettings.DEFAULT, pace),
                    new RebuildDatacenter(NEW, OLD, List.of(keyspace), 3));
        }
    }

    /**
     * Rebuilds so that the first new replica of a range reads from the first old replica, the second from the second,
     * and so on.
     */
    private void byPosition(String keyspace) throws Exception {
        for (OwnedRange owned : node(source.addresses().get(0)).readRanges(keyspace)) {
            List<String> from = owned.replicas().stream()
                    .filter(source.addresses()::contains)
                    .toList();
            List<String> to = owned.replicas().stream()
                    .filter(target.addresses()::contains)
                    .toList();
            for (int place = 0; place < to.size(); place++) {
                // Cassandra 5.0 aborts the next call unless the rebuild history is cleared.
                new NodeLocalTables(rig.link().cqlNode(to.get(place))).deleteAvailableRanges(keyspace);
                assertThat(node(to.get(place))
                                .startRebuild(OLD, keyspace, List.of(owned.range()), from.get(place % from.size()))
                                .get())
                        .isEmpty();
            }
        }
    }

    private StorageService node(String address) {
        return new StorageService(rig.link().jmxNode(address));
    }

    private void replicate(String keyspace, int replicas) {
        rig.complete(
                new SetReplicationHandler(rig.links()),
                new SetReplication(keyspace, Replication.perDatacenter(Map.of(OLD, 3, NEW, replicas))));
    }
}
