package io.convoy.engine.cassandra.nodes;

import static com.datastax.oss.driver.api.core.DefaultConsistencyLevel.LOCAL_SERIAL;
import static com.datastax.oss.driver.api.core.DefaultConsistencyLevel.QUORUM;
import static io.convoy.engine.cassandra.nodes.DatacenterMoveRig.NEW;
import static io.convoy.engine.cassandra.nodes.DatacenterMoveRig.OLD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.convoy.ReadFaults;
import io.convoy.engine.cassandra.guards.FastClock;
import io.convoy.engine.cassandra.model.CrossDatacenterLevel;
import io.convoy.engine.cassandra.model.KnownTools;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.engine.cassandra.preflight.PreflightChecks;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.engine.cassandra.ring.TopologyObserver;
import io.convoy.engine.cassandra.verify.FinishTransactionsHandler;
import io.convoy.lab.cassandraclients.TestCql;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.plan.model.CassandraStep.DeliverHints;
import io.convoy.migration.plan.model.CassandraStep.FinishTransactions;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.provision.PortProbe.PortState;
import io.convoy.migration.provision.RetirementScenario;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** Scenarios on the source datacenter before the new one joins. */
final class SourceClusterScenarios {

    private final DatacenterMoveRig move;
    private final CassandraRig rig;

    SourceClusterScenarios(DatacenterMoveRig move) {
        this.move = move;
        this.rig = move.rig();
    }

    void assertPreflightFindsRisks() {
        move.changeSchema(
                "CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}");
        move.changeSchema("CREATE TABLE shop.t (id int PRIMARY KEY)");
        TopologyObserver observer = new TopologyObserver(rig.connections(), KnownTools.NONE);
        assertThat(observer.observe(rig.cluster()).clientUsage().isKnown()).isFalse();

        try (CqlSession client = TestCql.openSession(TestLab.operatorClientConfig())) {
            Topology seen = await().atMost(Duration.ofMinutes(2))
                    .until(
                            () -> {
                                // The client reads at this level more often than Cassandra itself does.
                                for (int read = 0; read < 50; read++) {
                                    client.execute(SimpleStatement.newInstance("SELECT * FROM shop.t WHERE id = 1")
                                            .setConsistencyLevel(QUORUM));
                                }
                                client.execute(
                                        SimpleStatement.newInstance("INSERT INTO shop.t (id) VALUES (1) IF NOT EXISTS")
                                                .setSerialConsistencyLevel(LOCAL_SERIAL));
                                return observer.observe(rig.cluster());
                            },
                            topology -> topology.clientUsage().isKnown());

            assertThat(Arrays.stream(CrossDatacenterLevel.values())
                            .filter(level ->
                                    !seen.clientUsage().requestsPerMinute(level).isEmpty()))
                    .as("levels of clients, and none of Cassandra's own")
                    .containsExactly(CrossDatacenterLevel.QUORUM);
            assertThat(new PreflightChecks(TestClusters.POLICY).collectFindings(seen, TestClusters.orders()))
                    .filteredOn(finding -> List.of("clients", "keyspace shop").contains(finding.subject()))
                    .extracting(finding -> finding.severity() + " " + finding.message())
                    .satisfiesExactlyInAnyOrder(
                            quorum -> assertThat(quorum).startsWith("BLOCKER They use QUORUM (127.11.1."),
                            transactions -> assertThat(transactions)
                                    .startsWith(
                                            "WARNING Clients have used lightweight transactions in the keyspace shop"),
                            simple -> assertThat(simple).startsWith("NOTE It is on SimpleStrategy"));
            assertThat(rig.completeStep(
                            new FinishTransactionsHandler(rig.connections()),
                            new FinishTransactions(List.of(OLD), List.of("shop"))))
                    .containsExactly("No lightweight transaction was left half done in 1 keyspace: shop");
        } finally {
            move.changeSchema("DROP KEYSPACE shop");
        }
    }

    void retireANameThatResolvesToAnOldNode() {
        String oldNode = move.oldAddresses().get(2);
        RetirementScenario scenario =
                new RetirementScenario(ReadFaults.none()).point("new-1.test", oldNode, PortState.OPEN);
        RetireNodes step =
                new RetireNodes(NEW, "cassandra", "5.0.9", List.of(RetirementScenario.node("new-1", "new-1.test")));

        Outcome outcome = scenario.poll(move.createRingMembership(scenario), rig.cluster(), step);

        assertThat(outcome).isInstanceOfSatisfying(Outcome.Blocked.class, blocked -> assertThat(blocked.reason())
                .contains(oldNode)
                .doesNotContain("decommission"));
        assertThat(scenario.orders()).isEmpty();
        RingAccess access = new LiveRingAccess(rig.connections());
        assertThat(access.readDatacenter(rig.cluster(), oldNode)).isEqualTo(OLD);
        assertThat(access.readClusterName(rig.cluster(), oldNode))
                .isEqualTo(Ring.of(rig.clusterConnections()).clusterName());
    }

    void awaitHintDelivery() {
        assertThat(rig.completeStep(
                        new FastClock().wrap(new DeliverHintsHandler(rig.connections())), new DeliverHints(OLD)))
                .singleElement()
                .asString()
                .contains("no hint for another node was left");
    }
}
