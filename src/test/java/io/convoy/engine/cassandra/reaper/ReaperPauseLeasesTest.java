package io.convoy.engine.cassandra.reaper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.common.base.RunId;
import io.convoy.common.base.SecretReference;
import io.convoy.engine.cassandra.connection.SimulatedConnections;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.leases.InMemoryLeases;
import io.convoy.engine.cassandra.leases.Lease;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.simulation.SimulatedRings;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.CassandraCluster;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KubernetesAccess;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.NodeRoute;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.plan.model.CassandraStep;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReaperPauseLeasesTest {

    private static final RunId RUN = new RunId(new UUID(1, 2));

    private final InMemoryLeases leases = new InMemoryLeases();
    private final List<String> reports = new ArrayList<>();
    private Ring ring = new Ring("My_Shop", "", List.of(), "old nodes");
    private ScriptedReaper server;

    @BeforeEach
    void start() throws IOException {
        server = new ScriptedReaper();
        server.addSchedule("s1", "ACTIVE");
        server.addSchedule("s2", "PAUSED");
        server.addRun("r1", "RUNNING");
        server.addRun("r2", "DONE");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void onlyActiveRepairsArePausedAndResumed() {
        Cluster cluster = cluster("env:REAPER");
        try (CassandraRig rig = rig(cluster)) {
            ReaperPauseLeases paused = new ReaperPauseLeases(leases, rig.connections(), any -> ring);
            ReaperClient reaper = paused.connectToSourceReaper(cluster).orElseThrow();
            String name = reaper.findClusterName("My_Shop").orElseThrow();

            assertThat(paused.pauseActiveJobs(cluster, RUN, reaper, name)).isEqualTo(2);
            assertThat(paused.pauseActiveJobs(cluster, RUN, reaper, name)).isZero();

            assertThat(server.scheduleStates()).isEqualTo(Map.of("s1", "PAUSED", "s2", "PAUSED"));
            assertThat(server.runStates()).isEqualTo(Map.of("r1", "PAUSED", "r2", "DONE"));

            reaper.updateSeedHost(name, "127.0.2.1", 7199);
            paused.restoreSettings(cluster, leases.listLeases(cluster.name()));

            assertThat(server.seeds).containsExactly("127.0.2.1");
            assertThat(server.scheduleStates()).isEqualTo(Map.of("s1", "ACTIVE", "s2", "PAUSED"));
            assertThat(server.runStates()).isEqualTo(Map.of("r1", "RUNNING", "r2", "DONE"));
            assertThat(leases.listLeases(cluster.name())).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"another ring", "at work"})
    void aRunOfAnotherOrUnknownRingIsReplacedOnceDespiteALostAnswer(String leasedRing) {
        Cluster cluster = cluster("env:REAPER");
        server.run("r1")
                .put("state", "PAUSED")
                .put("intensity", 0.5)
                .put("owner", "ann & co")
                .putArray("column_families")
                .add("orders");
        leases.acquireLeases(
                cluster.name(),
                List.of(
                        new Lease(RUN, "reaper", "repair/r1", leasedRing),
                        new Lease(RUN, "reaper", "schedule/s2", leasedRing)));
        try (CassandraRig rig = rig(cluster)) {
            ReaperPauseLeases paused = new ReaperPauseLeases(leases, rig.connections(), any -> ring);
            server.losesAnswers = true;
            assertThatThrownBy(() -> paused.resumePausedJobs(cluster, RUN, server.connect(), reports::add))
                    .hasMessageContaining("504");
            assertThat(server.scheduleStates()).containsEntry("s2", "ACTIVE");

            paused.resumePausedJobs(cluster, RUN, server.connect(), reports::add);

            assertThat(server.runStates()).isEqualTo(Map.of("r1", "ABORTED", "r2", "DONE", "2", "RUNNING"));
            assertThat(server.lastRunRequest)
                    .containsAllEntriesOf(
                            Map.of("keyspace", "shop", "tables", "orders", "intensity", "0.5", "owner", "ann & co"));
            assertThat(reports).singleElement().asString().contains("r1", "new run 2");
            assertThat(leases.listLeases(cluster.name())).isEmpty();
        }
    }

    @Test
    void aRunOfADatacenterThatHasLeftIsAbortedWithAWarning() {
        Cluster cluster = cluster("env:REAPER");
        server.run("r1").putArray("datacenters").add("dc_old");
        try (CassandraRig rig = rig(cluster)) {
            ReaperPauseLeases paused = new ReaperPauseLeases(leases, rig.connections(), any -> ring);
            paused.pauseActiveJobs(cluster, RUN, server.connect(), "my_shop");
            ring = new Ring("My_Shop", "", List.of(), "new nodes");

            paused.resumePausedJobs(cluster, RUN, server.connect(), reports::add);

            assertThat(server.runStates()).isEqualTo(Map.of("r1", "ABORTED", "r2", "DONE"));
            assertThat(reports).singleElement().asString().startsWith("Warning");
        }
    }

    @Test
    void theNewReaperResumesRepairsWhenTheOldOneIsUnreachable() {
        Cluster before = cluster("env:REAPER");
        try (CassandraRig rig = rig(before)) {
            ReaperPauseLeases paused = new ReaperPauseLeases(leases, rig.connections(), any -> ring);
            ReaperClient old = paused.connectToSourceReaper(before).orElseThrow();
            paused.pauseActiveJobs(
                    before, RUN, old, old.findClusterName("My_Shop").orElseThrow());
            MigrationTarget target = new MigrationTarget(
                    "move",
                    List.of(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    before.access(),
                    MigrationTarget.ClientConstraints.UNKNOWN);
            Cluster after = new CassandraCluster(
                    before.profile(), before.datacenters(), cluster("env:WRONG").access(), Optional.of(target));

            paused.restoreSettings(after, leases.listLeases(after.name()));

            assertThat(server.scheduleStates()).containsEntry("s1", "ACTIVE");
            assertThat(leases.listLeases(after.name())).isEmpty();
        }
    }

    @Test
    void endingOneRunsPauseKeepsThePauseOfAnotherRun() {
        Cluster cluster = cluster("env:REAPER");
        RunId laterRun = new RunId(new UUID(1, 3));
        try (CassandraRig rig = rig(cluster)) {
            ReaperPauseLeases paused = new ReaperPauseLeases(leases, rig.connections(), any -> ring);
            ReaperClient reaper = paused.connectToSourceReaper(cluster).orElseThrow();
            leases.acquireLeases(cluster.name(), List.of(new Lease(RUN, "reaper", "schedule/s2", "at work")));
            List<Lease> abandonedLeases = leases.listLeases(cluster.name());
            paused.pauseActiveJobs(cluster, laterRun, reaper, "my_shop");

            paused.restoreSettings(cluster, abandonedLeases);
            assertThat(server.scheduleStates()).isEqualTo(Map.of("s1", "PAUSED", "s2", "PAUSED"));

            assertThat(paused.resumePausedJobs(cluster, laterRun, reaper, reports::add))
                    .isEqualTo(3);
            assertThat(server.scheduleStates()).isEqualTo(Map.of("s1", "ACTIVE", "s2", "ACTIVE"));
            assertThat(leases.listLeases(cluster.name())).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
    dynamic                  | Done          | finds my_shop by 127.0.2.1
    shop-seed-service.orders | Done          | finds my_shop by shop-seed-service.orders
    shop-seed-service.legacy | NeedsOperator | seed_hosts = {'shop-seed-service.orders'} WHERE name = 'my_shop'
    127.0.1.1                | NeedsOperator | seed_hosts = {'127.0.2.1'}
    db.example.com           | Done          | has kept its seeds [db.example.com]
    """)
    void successIsReportedOnlyForSeedsThatReaperReallyHas(String seed, String outcome, String text) {
        if (!seed.equals("dynamic")) {
            server.fixSeed(seed);
        }
        Cluster cluster = cluster("env:REAPER");
        KubernetesAccess newSide = new KubernetesAccess(
                Optional.empty(), Optional.empty(), "orders", "orders", Optional.empty(), false, Map.of(), Map.of());
        try (CassandraRig rig = rig(cluster)) {
            ReaperClient reaper = new ReaperPauseLeases(leases, rig.connections(), any -> ring)
                    .connectToSourceReaper(cluster)
                    .orElseThrow();
            List<String> newNodes = List.of("127.0.2.1");

            assertThat(new ReaperSeeds(reaper, "my_shop", Optional.of(newSide))
                            .update("dc_new", newNodes, newNodes, 7199)
                            .toString())
                    .startsWith(outcome)
                    .contains(text);
        }
    }

    @Test
    void aDeletedEndedOrRefusedJobDoesNotKeepTheOthersPaused() {
        Cluster cluster = cluster("env:REAPER");
        server.addSchedule("s3", "ACTIVE");
        server.addRun("r3", "RUNNING");
        server.addRun("r4", "RUNNING");
        try (CassandraRig rig = rig(cluster)) {
            ReaperPauseLeases paused = new ReaperPauseLeases(leases, rig.connections(), any -> ring);
            paused.pauseActiveJobs(cluster, RUN, server.connect(), "my_shop");
            server.schedules.remove("s1");
            server.run("r1").put("state", "ABORTED");
            server.addRun("r5", "RUNNING").put("repair_unit_id", "r3");

            assertThatThrownBy(() -> paused.restoreSettings(cluster, leases.listLeases(cluster.name())))
                    .hasMessageContaining("409");
            assertThat(server.scheduleStates()).containsEntry("s3", "ACTIVE");
            assertThat(server.runStates()).containsEntry("r4", "RUNNING");
            assertThat(leases.listLeases(cluster.name()))
                    .singleElement()
                    .asString()
                    .contains("repair/r3");

            server.run("r5").put("state", "DONE");
            assertThat(paused.resumePausedJobs(cluster, RUN, server.connect(), reports::add))
                    .isEqualTo(1);
            assertThat(leases.listLeases(cluster.name())).isEmpty();
        }
    }

    @Test
    void withAStoredJmxLoginTheOperatorIsAskedToReplaceTheSeeds() {
        server.storesJmxLogin = true;
        ReaperSeeds seeds = new ReaperSeeds(server.connect(), "my_shop", Optional.empty());
        List<String> newNodes = List.of("127.0.2.1");
        assertThat(seeds.offer("127.0.2.1", 7199)).contains("refuses the seed");
        server.reachesSeeds = false;

        assertThat(seeds.update("dc_new", newNodes, newNodes, 7199))
                .asString()
                .contains("NeedsOperator", "seed_hosts = {'127.0.2.1'}");
    }

    @Test
    void theStepResumesTheSchedulesWhileItWaitsForNewSeeds() {
        Cluster cluster = cluster("env:REAPER");
        server.storesJmxLogin = true;
        server.reachesSeeds = false;
        server.addSchedule("s3", "ACTIVE").putArray("datacenters").add("dc_old");
        try (CassandraRig rig = rig(cluster);
                SimulatedConnections nodes = SimulatedRings.connectToSingleNode("127.0.1.1", "dc_new")) {
            server.clusterName = Ring.of(nodes.forCluster(cluster)).clusterName();
            ReaperPauseLeases paused = new ReaperPauseLeases(leases, rig.connections(), any -> ring);
            paused.pauseActiveJobs(cluster, StepDriver.RUN, server.connect(), server.clusterName);
            ResumeRepairsHandler handler = new ResumeRepairsHandler(nodes, paused);
            CassandraStep.ResumeRepairs step = new CassandraStep.ResumeRepairs("dc_new");

            assertThat(rig.pollUntil(handler, step, outcome -> true)).isInstanceOf(Outcome.NeedsOperator.class);
            assertThat(server.scheduleStates()).containsEntry("s1", "ACTIVE");

            server.seeds.add("127.0.1.1");
            server.reachesSeeds = true;
            assertThat(rig.completeStep(handler, step)).first().asString().contains("s3", "limited to dc_old");
        }
    }

    @Test
    void schedulesForTheOldDatacenterOrNodesAreNamed() {
        server.addSchedule("s3", "ACTIVE").putArray("datacenters").add("dc_old");
        server.addSchedule("s4", "ACTIVE").putArray("nodes").add("127.0.1.1");
        server.addSchedule("s5", "ACTIVE").putArray("datacenters").add("dc_new");

        assertThat(server.connect().describeOutdatedSchedules("my_shop", "dc_new"::equals, "127.0.2.1"::equals))
                .satisfiesExactly(
                        warning -> assertThat(warning).contains("s3", "dc_old"),
                        warning -> assertThat(warning).contains("s4", "127.0.1.1"));
    }

    @Test
    void aRefusedLoginNamesTheSettingToChange() {
        Cluster cluster = cluster("env:WRONG");
        try (CassandraRig rig = rig(cluster)) {
            ReaperPauseLeases paused = new ReaperPauseLeases(leases, rig.connections(), any -> ring);

            assertThatThrownBy(() -> paused.connectToSourceReaper(cluster))
                    .isInstanceOf(UnreachableException.class)
                    .hasMessageContaining("answered 401: set access.reaper.credentials");
        }
    }

    @ParameterizedTest
    @CsvSource({"table,dc_old,PAUSED", "deleted-rows,dc_old,PAUSED", "client,dc_old,ACTIVE", "table,dc_new,ACTIVE"})
    void aWaivedTableKeepsReaperPausedWhileOldNodesRemain(String waived, String datacenter, String state) {
        Cluster cluster = cluster("env:REAPER");
        try (CassandraRig rig = rig(cluster);
                SimulatedConnections nodes = SimulatedRings.connectToSingleNode("127.0.1.1", datacenter)) {
            server.clusterName = Ring.of(nodes.forCluster(cluster)).clusterName();
            ReaperPauseLeases paused = new ReaperPauseLeases(leases, rig.connections(), any -> ring);
            paused.pauseActiveJobs(cluster, StepDriver.RUN, server.connect(), server.clusterName);
            Waiver.save(
                    rig.notes(),
                    new Waiver(StepObjection.waivable(waived, "shop.rows", ""), "test", "ann", Instant.EPOCH));

            rig.pollUntil(
                    new ResumeRepairsHandler(nodes, paused),
                    new CassandraStep.ResumeRepairs(datacenter),
                    outcome -> true);

            assertThat(server.scheduleStates()).containsEntry("s1", state);
        }
    }

    private static CassandraRig rig(Cluster cluster) {
        return new CassandraRig(
                cluster, Map.of("REAPER", "operator:labor&atory", "WRONG", "operator:guesses"), Map.of());
    }

    private Cluster cluster(String credentials) {
        CassandraCluster orders = TestClusters.orders();
        Access access = new Access(
                List.of(new Endpoint("127.0.1.1", 9042)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                NodeRoute.DIRECT,
                Optional.empty(),
                Optional.of(new Access.Reaper(server.url(), Optional.of(new SecretReference(credentials)))));
        return new CassandraCluster(orders.profile(), orders.datacenters(), Optional.of(access), orders.target());
    }
}
