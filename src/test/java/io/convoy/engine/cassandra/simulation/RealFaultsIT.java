package io.convoy.engine.cassandra.simulation;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.google.common.util.concurrent.Uninterruptibles;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.lab.nodes.DatacenterLayout;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks the simulation's model of faults on two real nodes.
 *
 * <p>A test cannot cut the power, and a killed process leaves its commit log in the page cache. A compressed log, however,
 * stays in the process until it is synced, so the kill loses the same writes. A long period keeps a sync from intervening.
 */
@Tag("nightly")
@Timeout(900)
class RealFaultsIT extends FaultContract {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Map<String, String> NO_LOGINS =
            Map.of("authenticator", "AllowAllAuthenticator", "authorizer", "AllowAllAuthorizer");
    private static final DatacenterLayout OLD = DatacenterLayout.firstDatacenter("faults", "old", "127.11.58", 1);
    private static final DatacenterLayout NEW = OLD.additionalDatacenter("new", "127.11.59", 1);

    private final LabCluster oldSide = define(
            OLD, Map.of("commitlog_compression.class_name", "LZ4Compressor", "commitlog_sync_period", "600000ms"));
    private LabCluster newSide = define(NEW, Map.of());
    private CassandraRig rig = new CassandraRig(OLD.cluster(), OLD.addresses());

    @Test
    void realNodesLoseWhatSimulatedOnesLose() {
        oldSide.start();
        newSide.start();
        String replication = " WITH replication = {'class': 'NetworkTopologyStrategy', 'old': 1, 'new': 1}";
        for (String change : List.of(
                "ALTER KEYSPACE system_auth" + replication,
                "CREATE KEYSPACE contract" + replication,
                "CREATE TABLE contract.t (id int PRIMARY KEY)")) {
            execute(change, ConsistencyLevel.ONE);
            rig.awaitSchemaAgreement(TIMEOUT);
        }
        verify();
    }

    @AfterEach
    void retireNodes() {
        rig.close();
        oldSide.nodes().forEach(LabNode::retire);
        newSide.nodes().forEach(LabNode::retire);
    }

    @Override
    ClusterConnections connections() {
        return rig.clusterConnections();
    }

    @Override
    void write(int id) {
        execute(
                "INSERT INTO contract.t (id) VALUES (" + id + ")",
                oldSide.nodes().get(0).isRunning() ? ConsistencyLevel.ALL : ConsistencyLevel.LOCAL_QUORUM);
    }

    @Override
    Set<Integer> readRowsOn(String address) {
        return rig.readIds("contract.t", address, ConsistencyLevel.LOCAL_ONE);
    }

    @Override
    void cutPowerOfOldNode() {
        // A hint that is sent before the node counts as down can wait in the connection until the node is back.
        connections()
                .jmxNode(NEW_NODE)
                .call(beans -> Optional.ofNullable(beans.invoke(
                        StorageService.toObjectName("org.apache.cassandra.hints:type=HintsService"),
                        "pauseDispatch",
                        null,
                        null)));
        oldSide.nodes().forEach(LabNode::kill);
    }

    @Override
    void startOldNodeAndReplaceNewNode() {
        rig.close();
        oldSide.start();
        // The node is running, so this only waits until both see each other again.
        newSide.start();
        newSide.nodes().forEach(LabNode::retire);
        rig = new CassandraRig(OLD.cluster(), OLD.addresses());
        await(() -> !connections().storageService(OLD_NODE).liveNodes().contains(NEW_NODE));
        newSide = define(
                NEW,
                Map.of(
                        "auto_bootstrap",
                        "true",
                        "-Dcassandra.replace_address_first_boot",
                        NEW_NODE,
                        "-Dcassandra.ring_delay_ms",
                        "10000"));
        newSide.start();
    }

    @Override
    void await(BooleanSupplier condition) {
        Awaitility.await().atMost(TIMEOUT).until(condition::getAsBoolean);
    }

    @Override
    void letPass(Duration time) {
        Uninterruptibles.sleepUninterruptibly(time);
    }

    private void execute(String statement, ConsistencyLevel level) {
        connections()
                .cqlNode(NEW_NODE)
                .session()
                .execute(SimpleStatement.newInstance(statement)
                        .setConsistencyLevel(level)
                        .setTimeout(TIMEOUT));
    }

    private static LabCluster define(DatacenterLayout layout, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(NO_LOGINS);
        all.putAll(settings);
        return TestLab.lab()
                .defineCassandraCluster(
                        layout.cluster(), layout.withSettings(all).orders());
    }
}
