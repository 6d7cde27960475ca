package io.convoy.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.lab.cassandraclients.LabAccounts;
import io.convoy.lab.cassandraclients.TestCql;
import io.convoy.lab.files.NodeDescription;
import io.convoy.lab.nodes.DatacenterLayout;
import io.convoy.lab.nodes.Lab;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import io.convoy.lab.servers.CassandraJmxOperations;
import io.convoy.lab.software.LabHome;
import io.convoy.migration.provision.NodeOrder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Moves counters and a partition with too many tombstones beside a datacenter that stays. A new node is replaced at its
 * address and an old machine is lost, and the run needs no retry, waiver, override or manual repair.
 *
 * <p>Each side has three replicas, so that a quorum survives the lost node and hides what the replacement lacks. {@code system_auth}
 * keeps its default of one.
 */
@Tag("nightly")
@Timeout(2400)
class TroubledCassandraMoveIT {
    private static final DatacenterLayout OLD = DatacenterLayout.firstDatacenter("shop", "old", "127.1.21", 3)
            .withSettings(Map.of(
                    "authenticator", "AllowAllAuthenticator",
                    "authorizer", "AllowAllAuthorizer",
                    "write_request_timeout", "5000ms",
                    // The lower limit saves writing 100,000 tombstones.
                    "tombstone_failure_threshold", "1000"));
    private static final DatacenterLayout STAYING = OLD.additionalDatacenter("analytics", "127.1.22", 1);
    private static final DatacenterLayout NEW = OLD.additionalDatacenter("new", "127.1.23", 3);
    private static final int PARTITIONS = 40;
    private static final int TOMBSTONES = 1_200;
    private static final String INVENTORY = """
            apiVersion: convoy/v1
            kind: Inventory
            fleet: lab
            defaults: {environment: development, provider: lab, region: loopback}
            clusters:
              - name: shop
                kind: cassandra
                version: 5.0.9
                datacenters:
                  - name: old
                    nodes:
                      - {name: old-1, address: 127.1.21.1, rack: r1}
                      - {name: old-2, address: 127.1.21.2, rack: r2}
                      - {name: old-3, address: 127.1.21.3, rack: r3}
                  - {name: analytics, nodes: [{name: analytics-1, address: 127.1.22.1, rack: r1}]}
                access: {contactPoints: ["127.1.21.1:9042", "127.1.22.1:9042"]}
                target:
                  strategy: cassandra-add-datacenter
                  datacenters:
                    - name: new
                      replaces: old
                      nodes:
                        - {name: new-1, address: 127.1.23.1, rack: r1}
                        - {name: new-2, address: 127.1.23.2, rack: r2}
                        - {name: new-3, address: 127.1.23.3, rack: r3}
            """;

    private final DemoDirectory directory =
            new DemoDirectory(Path.of("target", "troubled-move").toAbsolutePath());

    /** Each round appends an entry to every feed and increments every counter. */
    private int rounds;

    @Test
    void everyNewReplicaHasItsRowsAfterAReplacementAndALostMachine() {
        TestLab.stopSource();
        directory.deleteServerData();
        try (Lab lab = Lab.open(LabHome.standard(), directory.labDirectory())) {
            startSource(lab);
            try (TestConvoy convoy = new TestConvoy(directory, OLD.cluster(), Map.of())) {
                convoy.importInventory(INVENTORY.getBytes(UTF_8));
                RunOperator operator = RunOperator.start(convoy, 1);
                operator.followToOpenGate();

                NodeDescription replaced = destroy(lab, "new-2");
                operator.followToClosedGate();
                startEmptyReplacement(lab, replaced);
                operator.followToOpenGate();
                assertEachReplicaHasAllRows(NEW);

                operator.followTo("point-of-no-return");
                try (CqlSession session = connect(NEW)) {
                    destroy(lab, "old-3");
                    // Until its peers notice, they ask the dead node to forward writes to the other old replicas.
                    writeRound(session, ConsistencyLevel.LOCAL_QUORUM);
                }
                convoy.client()
                        .post(
                                operator.path() + "/lost-nodes",
                                Map.of("node", "old-3", "reason", "The machine is gone"));
                SeedEditor.addNewSeeds(lab.directory(), OLD.cluster().value());
                JsonNode run = operator.followToEnd();

                assertThat(run.path("state").asText()).isEqualTo("SUCCEEDED");
                assertEachReplicaHasAllRows(NEW);
                assertEachReplicaHasAllRows(STAYING);
                assertThat(run.toString()).contains("Table shop.feeds could not be read");
                assertThat(convoy.isAuditIntact()).isTrue();
            }
        }
    }

    private void startSource(Lab lab) {
        lab.deleteAllNodes();
        lab.directory().setMachineImage(OLD.cluster(), LabCluster.SKIP_SCHEMA_FLUSH_SETTINGS);
        // The seeds start first, because a node that reaches none exits.
        lab.defineCassandraCluster(OLD.cluster(), OLD.orders()).start();
        lab.defineCassandraCluster(
                        OLD.cluster(),
                        Stream.concat(OLD.orders().stream(), STAYING.orders().stream())
                                .toList())
                .start();
        try (CqlSession session = connect(OLD)) {
            // The third replica lacks the tombstones, and no quorum can read their partition.
            session.execute("CREATE KEYSPACE shop" + formatReplication(2));
            session.execute("CREATE TABLE shop.feeds (id int, entry int, PRIMARY KEY (id, entry))");
            session.execute("CREATE TABLE shop.visits (id int PRIMARY KEY, total counter)");
            session.execute(SimpleStatement.newInstance(
                            "DELETE FROM shop.feeds WHERE id = 7 AND entry IN ?",
                            IntStream.range(-TOMBSTONES, 0).boxed().toList())
                    .setConsistencyLevel(ConsistencyLevel.ALL));
            session.execute("ALTER KEYSPACE shop" + formatReplication(3));
            writeRound(session, ConsistencyLevel.ALL);
        }
    }

    private static String formatReplication(int oldReplicas) {
        return " WITH replication = {'class': 'NetworkTopologyStrategy', 'analytics': 1, 'old': " + oldReplicas + "}";
    }

    private void writeRound(CqlSession session, ConsistencyLevel level) {
        for (int id = 0; id < PARTITIONS; id++) {
            session.execute(SimpleStatement.newInstance("INSERT INTO shop.feeds (id, entry) VALUES (?, ?)", id, rounds)
                    .setConsistencyLevel(level));
            session.execute(SimpleStatement.newInstance("UPDATE shop.visits SET total = total + 1 WHERE id = ?", id)
                    .setConsistencyLevel(level));
        }
        rounds++;
    }

    private static NodeDescription destroy(Lab lab, String name) {
        LabNode node = lab.directory().findNode(OLD.cluster().value(), name).orElseThrow();
        node.retire();
        return node.description();
    }

    /** The replacement keeps the order's {@code auto_bootstrap: false}, so it gets its rows only through Convoy. */
    private static void startEmptyReplacement(Lab lab, NodeDescription node) {
        Map<String, String> settings = new TreeMap<>(node.settings());
        settings.putAll(Map.of(
                "-Dcassandra.replace_address_first_boot", node.address(),
                "-Dcassandra.allow_unsafe_replace", "true",
                "-Dcassandra.ring_delay_ms", "10000"));
        LabCluster replacement = lab.defineCassandraCluster(
                OLD.cluster(),
                List.of(new NodeOrder(
                        OLD.cluster(),
                        node.node(),
                        new NodeOrder.Placement(node.datacenter(), node.rack(), Optional.empty()),
                        Optional.of(node.address()),
                        node.software(),
                        node.version(),
                        settings)));
        replacement.startNode(replacement.requireNode(node.node()));
    }

    private void assertEachReplicaHasAllRows(DatacenterLayout datacenter) {
        try (CassandraRig rig = new CassandraRig(OLD.cluster(), datacenter.addresses())) {
            for (String address : datacenter.addresses()) {
                assertThat(readLocalRows(rig, address, "SELECT id FROM shop.feeds WHERE entry >= 0 ALLOW FILTERING"))
                        .as("the entries on %s", address)
                        .hasSize(PARTITIONS * rounds);
                assertThat(readLocalRows(rig, address, "SELECT total FROM shop.visits"))
                        .as("the counters on %s", address)
                        .extracting(row -> row.getLong(0))
                        .hasSize(PARTITIONS)
                        .containsOnly((long) rounds);
            }
        }
    }

    private static List<Row> readLocalRows(CassandraRig rig, String address, String query) {
        CqlSession session = rig.clusterConnections().cqlNode(address).session();
        return new CassandraJmxOperations(address).withStaticReplicaOrder(() -> session.execute(
                        SimpleStatement.newInstance(query).setConsistencyLevel(ConsistencyLevel.LOCAL_ONE))
                .all());
    }

    private static CqlSession connect(DatacenterLayout datacenter) {
        return TestCql.openSession(LabAccounts.applicationLogin(datacenter.addresses(), datacenter.datacenter()));
    }
}
