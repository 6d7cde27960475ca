package io.convoy.engine.cassandra.nodes;

import static io.convoy.engine.cassandra.nodes.DatacenterMoveRig.NEW;
import static io.convoy.engine.cassandra.nodes.DatacenterMoveRig.OLD;
import static io.convoy.engine.cassandra.nodes.DatacenterMoveRig.RACK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.datastax.oss.driver.api.core.CqlSession;
import io.convoy.Stubs;
import io.convoy.cli.demo.SeedEditor;
import io.convoy.common.base.StepId;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.engine.cassandra.model.KnownTools;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.engine.cassandra.preflight.PreflightChecks;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.ring.TopologyObserver;
import io.convoy.engine.cassandra.settings.TokenOwnership;
import io.convoy.lab.cassandraclients.CqlClientConfig;
import io.convoy.lab.cassandraclients.TestCql;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.CassandraStep.CheckOwnership;
import io.convoy.migration.plan.model.CassandraStep.CheckSeeds;
import io.convoy.migration.plan.model.CassandraStep.ExtendRoles;
import io.convoy.migration.plan.model.CassandraStep.RestrictRoles;
import io.convoy.migration.provision.Provisioner;
import io.convoy.migration.provision.ProvisionerSelector;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Scenarios for the ownership, roles and seeds of a datacenter that has joined. */
final class NewDatacenterScenarios {

    private final DatacenterMoveRig move;
    private final CassandraRig rig;

    NewDatacenterScenarios(DatacenterMoveRig move) {
        this.move = move;
        this.rig = move.rig();
    }

    void compareOwnership() {
        Map<String, String> racks = move.newAddresses().stream().collect(Collectors.toMap(node -> node, node -> RACK));
        Map<String, List<Long>> tokens =
                Ring.readTokens(rig.clusterConnections().connectToAnyNode());
        TreeMap<Long, String> ring = new TreeMap<>();
        racks.keySet()
                .forEach(node -> Objects.requireNonNull(tokens.get(node)).forEach(token -> ring.put(token, node)));
        move.changeSchema(
                "CREATE KEYSPACE halves WITH replication = {'class': 'NetworkTopologyStrategy', '" + NEW + "': 2}");
        Map<?, ?> reported = (Map<?, ?>) rig.clusterConnections()
                .jmxNode(move.oldAddresses().get(0))
                .call(beans -> beans.invoke(
                        StorageService.toObjectName("org.apache.cassandra.db:type=StorageService"),
                        "effectiveOwnershipWithPort",
                        new Object[] {"halves"},
                        new String[] {String.class.getName()}));
        move.changeSchema("DROP KEYSPACE halves");

        assertThat(TokenOwnership.computeShares(ring, racks, 2)).hasSize(3).allSatisfy((node, share) -> assertThat(
                        reported.entrySet().stream()
                                .filter(entry -> entry.getKey().toString().endsWith(node + ":7000"))
                                .map(entry -> ((Number) entry.getValue()).doubleValue()))
                .singleElement()
                .satisfies(owned -> assertThat(owned).isBetween(share - 0.001, share + 0.001)));
        assertThat(rig.completeStep(new CheckOwnershipHandler(rig.connections()), new CheckOwnership(NEW, 3)))
                .singleElement()
                .asString()
                .contains("own from 100.0 % to 100.0 %");
    }

    void extendAndRestrictARole() {
        move.changeSchema("CREATE ROLE billing WITH LOGIN = true AND PASSWORD = 'monthly' AND ACCESS TO DATACENTERS {'"
                + OLD + "'}");
        CqlClientConfig billing = new CqlClientConfig(move.newAddresses(), NEW, "billing", "monthly");
        assertThatThrownBy(() -> TestCql.openSession(billing).close())
                .hasStackTraceContaining("do not have access to this datacenter");
        assertThat(new PreflightChecks(TestClusters.POLICY)
                        .collectFindings(
                                new TopologyObserver(rig.connections(), KnownTools.NONE).observe(rig.cluster()),
                                TestClusters.orders()))
                .anyMatch(finding -> finding.subject().equals("role billing"));

        rig.completeStep(new ExtendRolesHandler(rig.connections()), new ExtendRoles(OLD, NEW));

        // The nodes cache a role's datacenters for two seconds.
        await().atMost(Duration.ofMinutes(2)).ignoreExceptions().until(() -> {
            try (CqlSession session = TestCql.openSession(billing)) {
                return session.execute("SELECT data_center FROM system.local").one() != null;
            }
        });
        assertThat(rig.completeStep(new RestrictRolesHandler(rig.connections()), new RestrictRoles(OLD, NEW)))
                .singleElement()
                .asString()
                .endsWith("{billing=[" + OLD + "]}");
        move.changeSchema("DROP ROLE billing");
    }

    void addSeedsThatStay() {
        CheckSeedsHandler handler = createSeedCheck();
        StepContext context = new StepContext(
                StepDriver.RUN,
                new StepId("decommission"),
                RunState.Direction.FORWARD,
                rig.cluster(),
                1,
                Instant.EPOCH,
                Instant.EPOCH,
                Optional.empty(),
                JsonNotes.empty());
        assertThat(handler.checkBeforeDeparture(Set.of(OLD), context)).containsInstanceOf(Outcome.NeedsOperator.class);

        move.target()
                .nodes()
                .forEach(node -> SeedEditor.addSeeds(
                        node.configurationDirectory().resolve("cassandra.yaml"), move.newAddresses()));

        await().atMost(Duration.ofMinutes(2))
                .until(() -> handler.checkBeforeDeparture(Set.of(OLD), context), Optional::isEmpty);
    }

    /** Its provisioner has none of the optional abilities. */
    private CheckSeedsHandler createSeedCheck() {
        return new CheckSeedsHandler(
                rig.connections(),
                new ProvisionerSelector(
                        () -> Stubs.create(Provisioner.class, (method, arguments) -> Optional.empty())));
    }

    void checkSeeds() {
        assertThat(rig.completeStep(createSeedCheck(), new CheckSeeds()))
                .contains("Of 6 nodes that answered, each has a seed that is in the ring")
                .noneMatch(line -> line.contains("have left"));
    }
}
