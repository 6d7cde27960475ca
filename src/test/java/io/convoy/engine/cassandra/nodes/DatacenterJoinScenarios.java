package io.convoy.engine.cassandra.nodes;

import static io.convoy.engine.cassandra.nodes.DatacenterMoveRig.NEW;
import static io.convoy.engine.cassandra.nodes.DatacenterMoveRig.OLD;
import static io.convoy.engine.cassandra.nodes.DatacenterMoveRig.RACK;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.connection.RebuildTableFixture;
import io.convoy.engine.cassandra.model.KnownTools;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.engine.cassandra.probe.CassandraStatusProbe;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.engine.cassandra.ring.TopologyObserver;
import io.convoy.engine.cassandra.verify.RepairKeyspaceHandler;
import io.convoy.lab.cassandraclients.TestJmx;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.nodestatus.ObservedNode;
import io.convoy.migration.plan.model.CassandraStep.EnsureSuperuser;
import io.convoy.migration.plan.model.CassandraStep.JoinDatacenter;
import io.convoy.migration.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.CassandraStep.VerifySettings;
import io.convoy.migration.plan.model.Replication;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.provision.NodeOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Loads the source, starts the new datacenter and replicates the keyspaces to it. */
final class DatacenterJoinScenarios {

    private final DatacenterMoveRig move;
    private final CassandraRig rig;

    DatacenterJoinScenarios(DatacenterMoveRig move) {
        this.move = move;
        this.rig = move.rig();
    }

    void joinAndReplicate() {
        rig.completeStep(
                new EnsureSuperuserHandler(rig.connections()),
                new EnsureSuperuser(CassandraRig.CONVOY_ROLE, CassandraRig.CONVOY_PASSWORD));
        move.tables().createAll();
        move.tables().loseWritesOnTheThirdNode(List.of("stale"));
        move.expectChanges(listPlannedSteps());
        startTheTargetWithAnOpenNodeAndCorrectIt();
        move.replicate("system_auth", Map.of(OLD, 3, NEW, 3));
        rig.completeStep(
                new RepairKeyspaceHandler(rig.connections()), new RepairKeyspace("system_auth", List.of(OLD, NEW)));
        Outcome verified = rig.pollUntil(
                new VerifySettingsHandler(rig.connections()), verifySettings(false), DatacenterMoveRig::hasStopped);
        assertThat(verified).isInstanceOfSatisfying(Outcome.Done.class, done -> assertThat(done.evidence())
                .anyMatch(line -> line.endsWith(String.join(", ", move.newAddresses()) + ": no critical difference"))
                .contains("Other difference: " + move.newAddresses().get(0) + ": max_hint_window is 4h, expected 3h"));
        RebuildTableFixture.KEYSPACES.forEach(keyspace -> move.replicate(keyspace, Map.of(OLD, 3, NEW, 3)));

        Topology topology = new TopologyObserver(rig.connections(), KnownTools.NONE).observe(rig.cluster());
        assertThat(topology.members())
                .filteredOn(member -> member.datacenter().equals(NEW))
                .hasSize(3)
                .allMatch(member -> member.isUp() && member.mode().equals("NORMAL"));
        assertThat(topology.schemaVersions()).hasSize(1);
        assertThat(topology.superusers()).contains(CassandraRig.CONVOY_ROLE);
        assertThat(rig.clusterConnections().connectToAnyNode().login().user()).isEqualTo(CassandraRig.CONVOY_ROLE);
        assertThat(new CassandraStatusProbe(rig.connections()).observeNodes(rig.cluster()))
                .hasSize(6)
                .allMatch(ObservedNode::fullyAvailable);
        assertThat(move.findDrift()).isEmpty();
    }

    /** The first node starts with Cassandra's defaults for authentication, as from a stock template. */
    private void startTheTargetWithAnOpenNodeAndCorrectIt() {
        List<NodeOrder> orders = new ArrayList<>(TestLab.ordersInOneRack(NEW, RACK));
        NodeOrder ordered = orders.get(0);
        Map<String, String> stock = new TreeMap<>(ordered.settings());
        stock.keySet().removeAll(List.of("authenticator", "authorizer", "network_authorizer"));
        orders.set(0, withSettings(ordered, stock));
        move.startTarget(orders);
        JoinDatacenter join = new JoinDatacenter(NEW, Map.of(RACK, 3));
        rig.completeStep(new JoinDatacenterHandler(rig.connections()), join);
        VerifySettingsHandler handler = new VerifySettingsHandler(rig.connections());
        String open = move.newAddresses().get(0);

        Outcome outcome = rig.pollUntil(handler, verifySettings(true), DatacenterMoveRig::hasStopped);

        assertThat(outcome).isInstanceOfSatisfying(Outcome.Blocked.class, blocked -> assertThat(blocked.reason())
                .startsWith("Stop " + open + " now")
                .contains(open + ": authenticator is AllowAllAuthenticator, expected PasswordAuthenticator")
                .contains(open + ": authorizer is AllowAllAuthorizer, expected CassandraAuthorizer")
                .doesNotContain(move.newAddresses().get(1)));

        Map<String, String> corrected = new TreeMap<>(ordered.settings());
        corrected.put("max_hint_window", "4h");
        orders.set(0, withSettings(ordered, corrected));
        TestJmx.flushSchema(open);
        move.target().nodes().get(0).stop();
        move.startTarget(orders);
        rig.completeStep(new JoinDatacenterHandler(rig.connections()), join);
        assertThat(rig.completeStep(handler, verifySettings(true)))
                .contains("A connection without credentials was asked to log in by "
                        + String.join(", ", move.newAddresses()));
    }

    private static NodeOrder withSettings(NodeOrder order, Map<String, String> settings) {
        return new NodeOrder(
                order.cluster(),
                order.node(),
                order.placement(),
                order.address(),
                order.software(),
                order.version(),
                settings);
    }

    private static VerifySettings verifySettings(boolean beforeRoles) {
        return new VerifySettings(NEW, OLD, Map.of("num_tokens", "4"), Map.of(), beforeRoles);
    }

    private static List<Step> listPlannedSteps() {
        List<Step> steps = new ArrayList<>(List.of(new JoinDatacenter(NEW, Map.of(RACK, 3))));
        Stream.concat(Stream.of("system_auth"), RebuildTableFixture.KEYSPACES.stream())
                .map(keyspace -> new SetReplication(keyspace, Replication.perDatacenter(Map.of(OLD, 3, NEW, 3))))
                .forEach(steps::add);
        return steps;
    }
}
