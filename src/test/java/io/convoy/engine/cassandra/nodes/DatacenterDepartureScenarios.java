package io.convoy.engine.cassandra.nodes;

import static io.convoy.engine.cassandra.nodes.DatacenterMoveRig.NEW;
import static io.convoy.engine.cassandra.nodes.DatacenterMoveRig.OLD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.datastax.oss.driver.api.core.CqlSession;
import io.convoy.ReadFaults;
import io.convoy.engine.cassandra.clients.ClientProofs;
import io.convoy.engine.cassandra.connection.RebuildTableFixture;
import io.convoy.engine.cassandra.model.KnownTools;
import io.convoy.engine.cassandra.model.RingMember;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.engine.cassandra.probe.CassandraStatusProbe;
import io.convoy.engine.cassandra.rebuild.ClearRebuildHistoryHandler;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.engine.cassandra.ring.TopologyObserver;
import io.convoy.lab.cassandraclients.LabAccounts;
import io.convoy.lab.cassandraclients.TestCql;
import io.convoy.lab.nodes.LabNode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.RemainingNodes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.nodestatus.ObservedNode;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import io.convoy.migration.plan.model.CassandraStep.DropSuperuser;
import io.convoy.migration.plan.model.CassandraStep.ForgetRebuild;
import io.convoy.migration.plan.model.CassandraStep.LeaveDatacenter;
import io.convoy.migration.plan.model.CassandraStep.ProveNoClients;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.provision.PortProbe.PortState;
import io.convoy.migration.provision.RetirementScenario;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Scenarios in which the new datacenter leaves the cluster again. */
final class DatacenterDepartureScenarios {

    private final DatacenterMoveRig move;
    private final CassandraRig rig;

    DatacenterDepartureScenarios(DatacenterMoveRig move) {
        this.move = move;
        this.rig = move.rig();
    }

    void proveNoClients() {
        var handler = ClientProofs.createHandler(rig, new KnownTools(List.of("reaper"), List.of()));
        ProveNoClients step = new ProveNoClients(NEW, Duration.ofSeconds(1));
        try (CqlSession application = TestCql.openSession(
                LabAccounts.applicationLogin(move.newAddresses().subList(1, 2), NEW))) {
            assertThat(application.isClosed()).isFalse();
            Outcome outcome = rig.pollUntil(handler, step, ignored -> true);

            assertThat(StepObjections.listIn(outcome)).singleElement().satisfies(client -> {
                assertThat(client.name()).isEqualTo("client:application/java");
                assertThat(client.detail())
                        .contains("from 127.0.0.1", move.newAddresses().get(1));
            });
        }

        Outcome end = rig.pollUntil(handler, step, outcome -> outcome instanceof Outcome.Done);

        assertThat(((Outcome.Done) end).evidence()).anyMatch(line -> line.contains("3 nodes of " + NEW));
    }

    void removeTheDatacenter() {
        rig.completeStep(new ClearRebuildHistoryHandler(rig.connections()), new ForgetRebuild(NEW));
        move.newAddresses().forEach(address -> assertThat(
                        rig.clusterConnections().capabilities(address).readAvailableRanges())
                .isEmpty());
        RebuildTableFixture.KEYSPACES.forEach(keyspace -> move.replicate(keyspace, Map.of(OLD, 3)));
        move.replicate("system_auth", Map.of(OLD, 3, NEW, 1));
        LabNode stopped = move.target().nodes().get(2);
        stopped.stop();

        // The plan's last node is dead and is removed first, so the second one is the last and needs force.
        for (String address : move.newAddresses()) {
            rig.completeStep(
                    new DecommissionNodeHandler(rig.connections()),
                    new DecommissionNode(address, NEW, address.equals(stopped.address())));
            boolean hasNodes = address.equals(move.newAddresses().get(0));
            assertThat(RemainingNodes.existIn(rig.notes(), NEW)).isEqualTo(hasNodes);
            if (hasNodes) {
                assertHasLeftButStillRuns(address);
                // Convoy grants permits here. Both statements write permissions at EACH_QUORUM.
                move.changeSchema("CREATE TABLE bulk.temporary (id int PRIMARY KEY)");
                move.changeSchema("DROP TABLE bulk.temporary");
            }
        }
        rig.completeStep(new LeaveDatacenterHandler(rig.connections()), new LeaveDatacenter(NEW));
        move.replicate("system_auth", Map.of(OLD, 3));
        rig.completeStep(new DropSuperuserHandler(rig.connections()), new DropSuperuser(CassandraRig.CONVOY_ROLE));

        Topology topology = new TopologyObserver(rig.connections(), KnownTools.NONE).observe(rig.cluster());
        assertThat(topology.members()).extracting(RingMember::datacenter).containsOnly(OLD);
        assertThat(topology.superusers()).doesNotContain(CassandraRig.CONVOY_ROLE);
        assertDecommissionedAndDeadNodesAreDeleted(move.newAddresses().get(0), stopped.address());
    }

    private void assertHasLeftButStillRuns(String address) {
        try (CassandraRig observer = new CassandraRig(
                rig.cluster().name(), List.of(move.oldAddresses().get(0), address))) {
            CassandraStatusProbe probe = new CassandraStatusProbe(observer.connections());
            await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> assertThat(probe.observeNodes(observer.cluster()))
                    .filteredOn(ObservedNode::hasLeft)
                    .extracting(ObservedNode::address)
                    .containsExactly(address));
        }
    }

    private void assertDecommissionedAndDeadNodesAreDeleted(String decommissioned, String dead) {
        RetirementScenario scenario = new RetirementScenario(ReadFaults.none())
                .point("new-1.test", decommissioned, PortState.OPEN)
                .point("new-3.test", dead, PortState.NO_ANSWER);
        RetireNodes step = new RetireNodes(
                NEW,
                "cassandra",
                "5.0.9",
                List.of(
                        RetirementScenario.node("new-1", "new-1.test"),
                        RetirementScenario.node("new-3", "new-3.test")));

        await().atMost(Duration.ofMinutes(2))
                .until(
                        () -> scenario.poll(move.createRingMembership(scenario), rig.cluster(), step),
                        Outcome.Done.class::isInstance);

        assertThat(scenario.orders()).contains("retire new-1", "retire new-3");
    }
}
