package io.convoy.cassandra.nodes;

import static com.datastax.oss.driver.api.core.DefaultConsistencyLevel.LOCAL_QUORUM;
import static com.datastax.oss.driver.api.core.DefaultConsistencyLevel.LOCAL_SERIAL;
import static com.datastax.oss.driver.api.core.DefaultConsistencyLevel.QUORUM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.convoy.base.RunId;
import io.convoy.cassandra.clients.ClientProofs;
import io.convoy.cassandra.guards.FastClock;
import io.convoy.cassandra.leases.InMemoryLeases;
import io.convoy.cassandra.leases.RebuildStreamThrottle;
import io.convoy.cassandra.leases.StreamLimitProbe;
import io.convoy.cassandra.leases.WithdrawnReplicas;
import io.convoy.cassandra.link.DamagedFile;
import io.convoy.cassandra.link.PlainRebuild;
import io.convoy.cassandra.link.RebuildStreams;
import io.convoy.cassandra.link.RebuildTableFixture;
import io.convoy.cassandra.link.StorageService;
import io.convoy.cassandra.link.StreamPlan;
import io.convoy.cassandra.marks.InMemoryComparisonBaselines;
import io.convoy.cassandra.model.AdaptiveConcurrencyLimit;
import io.convoy.cassandra.model.CrossDatacenterLevel;
import io.convoy.cassandra.model.KnownTools;
import io.convoy.cassandra.model.RingMember;
import io.convoy.cassandra.model.TestClusters;
import io.convoy.cassandra.preflight.CassandraRig;
import io.convoy.cassandra.preflight.PreflightChecks;
import io.convoy.cassandra.rebuild.CheckFilesHandler;
import io.convoy.cassandra.rebuild.ClearRebuildHistoryHandler;
import io.convoy.cassandra.rebuild.RebuildHandler;
import io.convoy.cassandra.rebuild.RebuildSettings;
import io.convoy.cassandra.ring.Ring;
import io.convoy.cassandra.ring.Topology;
import io.convoy.cassandra.ring.TopologyObserver;
import io.convoy.cassandra.settings.TokenOwnership;
import io.convoy.cassandra.verify.FinishTransactionsHandler;
import io.convoy.cassandra.verify.RepairKeyspaceHandler;
import io.convoy.cassandra.verify.VerifyDatacenterHandler;
import io.convoy.cassandra.watch.CassandraSchemaGuard;
import io.convoy.cassandra.watch.CassandraStatusProbe;
import io.convoy.cassandra.watch.ExpectedChangesPlan;
import io.convoy.execution.guard.StepObjections;
import io.convoy.execution.run.Difference;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Progress;
import io.convoy.execution.store.JsonNotes;
import io.convoy.hooks.freeze.NodeGuardrails;
import io.convoy.inventory.model.Cluster;
import io.convoy.lab.cassandraclients.CqlClientConfig;
import io.convoy.lab.cassandraclients.LabAccounts;
import io.convoy.lab.cassandraclients.TestCql;
import io.convoy.lab.cassandraclients.TestJmx;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import io.convoy.nodestatus.NodeLifecycle;
import io.convoy.nodestatus.ObservedNode;
import io.convoy.plan.model.CassandraStep.CheckFiles;
import io.convoy.plan.model.CassandraStep.CheckOwnership;
import io.convoy.plan.model.CassandraStep.CheckSeeds;
import io.convoy.plan.model.CassandraStep.DecommissionNode;
import io.convoy.plan.model.CassandraStep.DeliverHints;
import io.convoy.plan.model.CassandraStep.DropSuperuser;
import io.convoy.plan.model.CassandraStep.EnsureSuperuser;
import io.convoy.plan.model.CassandraStep.ExtendRoles;
import io.convoy.plan.model.CassandraStep.FinishTransactions;
import io.convoy.plan.model.CassandraStep.ForgetRebuild;
import io.convoy.plan.model.CassandraStep.JoinDatacenter;
import io.convoy.plan.model.CassandraStep.LeaveDatacenter;
import io.convoy.plan.model.CassandraStep.ProveNoClients;
import io.convoy.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.plan.model.CassandraStep.RestrictRoles;
import io.convoy.plan.model.CassandraStep.SetReplication;
import io.convoy.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.plan.model.CassandraStep.VerifySettings;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import io.convoy.plan.model.PlannedNode;
import io.convoy.plan.model.Replication;
import io.convoy.plan.model.Step;
import io.convoy.provision.NodeOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/**
 * A datacenter comes into a real cluster, has its bad days there, and leaves again. All its nodes are in the rack of the
 * source's third node, so that Cassandra's own choice of the nearest source is the same one for each of them.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(900)
class DatacenterMoveIT {

    private static final InMemoryComparisonBaselines MARKS = new InMemoryComparisonBaselines();
    private static final String OLD = "dc_old";
    private static final String NEW = "dc_moved";
    private static final String RACK = "r3";

    private static final InMemoryLeases LEASES = new InMemoryLeases();

    private static LabCluster source;
    private static LabCluster target;
    private static CassandraRig rig;
    private static RebuildTableFixture tables;
    private static @Nullable ExpectedChangesPlan foreseen;

    @BeforeAll
    static void startTheSource() {
        source = TestLab.source();
        rig = new CassandraRig(TestLab.CLUSTER, source.addresses());
        tables = new RebuildTableFixture(rig, source);
        target = TestLab.lab().defineCassandraCluster(TestLab.CLUSTER, TestLab.ordersInOneRack(NEW, RACK));
    }

    @AfterAll
    static void leaveTheClusterAsItWas() {
        tables.dropKeyspaces();
        tables.setHintedHandoff(true);
        rig.close();
        target.nodes().forEach(LabNode::retire);
    }

    @Test
    @Order(0)
    void whatASecondDatacenterWouldBreakIsSeenBefore() {
        rig.clusterConnections()
                .connectToAnyNode()
                .executeSchemaChange(
                        "CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}");
        rig.clusterConnections().connectToAnyNode().executeSchemaChange("CREATE TABLE shop.t (id int PRIMARY KEY)");
        TopologyObserver observer = new TopologyObserver(rig.connections());
        assertThat(observer.observe(rig.cluster()).clientUsage().isKnown()).isFalse();

        try (CqlSession client = TestCql.openSession(TestLab.operatorClientConfig())) {
            Topology seen = await().atMost(Duration.ofMinutes(2))
                    .until(
                            () -> {
                                // More often than Cassandra itself reads at this level.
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
                            simple -> assertThat(simple).startsWith("WARNING It is on SimpleStrategy"));
            assertThat(rig.completeStep(
                            new FinishTransactionsHandler(rig.connections()),
                            new FinishTransactions(List.of(OLD), List.of("shop"))))
                    .containsExactly("No lightweight transaction was left half done in 1 keyspace: shop");
        } finally {
            rig.clusterConnections().connectToAnyNode().executeSchemaChange("DROP KEYSPACE shop");
        }
    }

    @Test
    @Order(0)
    void aMemberOfTheRingIsNotDiscardedWhateverThePlanCallsItsDatacenter() {
        PlannedNode node = new PlannedNode(
                "orders-3", RACK, Optional.of(source.addresses().get(2)), Optional.empty(), Optional.empty());

        Optional<Outcome> obstacle = new RingMembership(rig.connections())
                .findRingObstacle(
                        rig.cluster(),
                        JsonNotes.empty(),
                        new RetireNodes("us-east-1", "cassandra", "5.0.9", List.of(node)),
                        Set.of(source.addresses().get(2)));

        assertThat(obstacle).get().isInstanceOfSatisfying(Outcome.Blocked.class, blocked -> assertThat(blocked.reason())
                .contains("Node " + source.addresses().get(2) + " is still in the ring, as a member of " + OLD));
    }

    @Test
    @Order(0)
    void aDatacenterHasDeliveredItsHintsWhenNoneWasSeenForAWhile() {
        assertThat(rig.completeStep(
                        new FastClock().wrap(new DeliverHintsHandler(rig.connections())), new DeliverHints(OLD)))
                .singleElement()
                .asString()
                .contains("no hint for another node was left");
    }

    @Test
    @Order(1)
    void aDatacenterJoinsAndKeyspacesAreReplicatedToIt() {
        rig.completeStep(
                new EnsureSuperuserHandler(rig.connections()),
                new EnsureSuperuser(CassandraRig.CONVOY_ROLE, CassandraRig.CONVOY_PASSWORD));
        tables.createAll();
        tables.loseWritesOnTheThirdNode(List.of("stale"));
        foreseen = ExpectedChangesPlan.of(rig, whatIsToCome());
        startTheTargetWithAnOpenNodeAndCorrectIt();
        replicate("system_auth", Map.of(OLD, 3, NEW, 3));
        rig.completeStep(
                new RepairKeyspaceHandler(rig.connections()), new RepairKeyspace("system_auth", List.of(OLD, NEW)));
        Outcome verified = rig.pollUntil(
                new VerifySettingsHandler(rig.connections()),
                verifySettings(false),
                end -> !(end instanceof Outcome.Waiting));
        assertThat(verified).isInstanceOfSatisfying(Outcome.Done.class, done -> assertThat(done.evidence())
                .anyMatch(line -> line.endsWith(String.join(", ", target.addresses()) + ": no critical difference"))
                .contains("Other difference: " + target.addresses().get(0) + ": max_hint_window is 4h, expected 3h"));
        RebuildTableFixture.KEYSPACES.forEach(keyspace -> replicate(keyspace, Map.of(OLD, 3, NEW, 3)));

        Topology topology = new TopologyObserver(rig.connections()).observe(rig.cluster());
        assertThat(topology.membersIn(NEW))
                .hasSize(3)
                .allMatch(member -> member.isUp() && member.mode().equals("NORMAL"));
        assertThat(topology.schemaVersions()).hasSize(1);
        assertThat(topology.superusers()).contains(CassandraRig.CONVOY_ROLE);
        assertThat(rig.clusterConnections().connectToAnyNode().login().user()).isEqualTo(CassandraRig.CONVOY_ROLE);
        assertThat(new CassandraStatusProbe(rig.connections()).observeNodes(rig.cluster()))
                .hasSize(6)
                .allMatch(ObservedNode::fullyAvailable);
        assertThat(Objects.requireNonNull(foreseen).findDrift()).isEmpty();
    }

    /** The first node starts with Cassandra's defaults for authentication, as from a stock template. */
    private static void startTheTargetWithAnOpenNodeAndCorrectIt() {
        List<NodeOrder> orders = new ArrayList<>(TestLab.ordersInOneRack(NEW, RACK));
        NodeOrder ordered = orders.get(0);
        Map<String, String> stock = new TreeMap<>(ordered.settings());
        stock.keySet().removeAll(List.of("authenticator", "authorizer", "network_authorizer"));
        orders.set(0, withSettings(ordered, stock));
        TestLab.lab().defineCassandraCluster(TestLab.CLUSTER, orders).start();
        JoinDatacenter join = new JoinDatacenter(NEW, Map.of(RACK, 3));
        rig.completeStep(new JoinDatacenterHandler(rig.connections()), join);
        VerifySettingsHandler handler = new VerifySettingsHandler(rig.connections());
        String open = target.addresses().get(0);

        Outcome outcome = rig.pollUntil(handler, verifySettings(true), end -> !(end instanceof Outcome.Waiting));

        assertThat(outcome).isInstanceOfSatisfying(Outcome.Blocked.class, blocked -> assertThat(blocked.reason())
                .startsWith("Stop " + open + " now")
                .contains(open + ": authenticator is AllowAllAuthenticator, expected PasswordAuthenticator")
                .contains(open + ": authorizer is AllowAllAuthorizer, expected CassandraAuthorizer")
                .doesNotContain(target.addresses().get(1)));

        Map<String, String> corrected = new TreeMap<>(ordered.settings());
        corrected.put("max_hint_window", "4h");
        orders.set(0, withSettings(ordered, corrected));
        target.nodes().get(0).stop();
        target = TestLab.lab().defineCassandraCluster(TestLab.CLUSTER, orders);
        target.start();
        rig.completeStep(new JoinDatacenterHandler(rig.connections()), join);
        assertThat(rig.completeStep(handler, verifySettings(true)))
                .contains("A connection without credentials was asked to log in by "
                        + String.join(", ", target.addresses()));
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

    @Test
    @Order(2)
    void ownershipIsComputedAsCassandraDoes() {
        Map<String, String> racks = target.addresses().stream().collect(Collectors.toMap(node -> node, node -> RACK));
        Map<String, List<Long>> tokens =
                Ring.readTokens(rig.clusterConnections().connectToAnyNode());
        TreeMap<Long, String> ring = new TreeMap<>();
        racks.keySet()
                .forEach(node -> Objects.requireNonNull(tokens.get(node)).forEach(token -> ring.put(token, node)));
        rig.clusterConnections()
                .connectToAnyNode()
                .executeSchemaChange("CREATE KEYSPACE halves WITH replication = {'class': 'NetworkTopologyStrategy', '"
                        + NEW + "': 2}");
        Map<?, ?> reported = (Map<?, ?>) rig.clusterConnections()
                .jmxNode(source.addresses().get(0))
                .call(beans -> beans.invoke(
                        StorageService.toObjectName("org.apache.cassandra.db:type=StorageService"),
                        "effectiveOwnershipWithPort",
                        new Object[] {"halves"},
                        new String[] {String.class.getName()}));
        rig.clusterConnections().connectToAnyNode().executeSchemaChange("DROP KEYSPACE halves");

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

    @Test
    @Order(2)
    void aRoleThatIsLimitedToTheOldDatacenterGetsTheNewOneAndLosesItAgain() {
        rig.clusterConnections()
                .connectToAnyNode()
                .executeSchemaChange(
                        "CREATE ROLE billing WITH LOGIN = true AND PASSWORD = 'monthly' AND ACCESS TO DATACENTERS {'"
                                + OLD + "'}");
        CqlClientConfig billing = new CqlClientConfig(target.addresses(), NEW, "billing", "monthly");
        assertThatThrownBy(() -> TestCql.openSession(billing).close())
                .hasStackTraceContaining("do not have access to this datacenter");
        assertThat(new PreflightChecks(TestClusters.POLICY)
                        .collectFindings(
                                new TopologyObserver(rig.connections()).observe(rig.cluster()), TestClusters.orders()))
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
        rig.clusterConnections().connectToAnyNode().executeSchemaChange("DROP ROLE billing");
    }

    @Test
    @Order(2)
    void theSeedsOfAllNodesAreRead() {
        assertThat(rig.completeStep(new CheckSeedsHandler(rig.connections()), new CheckSeeds()))
                .contains("Of 6 nodes that answered, each has a seed that is in the ring")
                .noneMatch(line -> line.contains("have left"));
    }

    private static List<Step> whatIsToCome() {
        List<Step> steps = new ArrayList<>(List.of(new JoinDatacenter(NEW, Map.of(RACK, 3))));
        Stream.concat(Stream.of("system_auth"), RebuildTableFixture.KEYSPACES.stream())
                .map(keyspace -> new SetReplication(keyspace, Replication.perDatacenter(Map.of(OLD, 3, NEW, 3))))
                .forEach(steps::add);
        return steps;
    }

    @Test
    @Order(2)
    void aPlainRebuildLosesWhatAQuorumHadAndOursDoesNot() {
        PlainRebuild plain = new PlainRebuild(rig, "stale");
        target.addresses().forEach(plain::rebuildNode);
        assertThat(rig.readIds("stale.t", target.addresses().get(0), LOCAL_QUORUM))
                .isEmpty();

        // Not fooled either by what the plain rebuild made each node remember.
        List<String> evidence = rig.completeStep(rebuildHandler(), rebuild("stale"));

        assertThat(rig.readIds("stale.t", target.addresses().get(0), LOCAL_QUORUM))
                .hasSize(RebuildTableFixture.STALE_ROWS);
        assertThat(evidence).anyMatch(line -> line.contains("quorum of " + OLD));
    }

    @Test
    @Order(3)
    void verificationProvesThatTheQuorumsAgreeAlthoughOneReplicaIsStale() {
        List<String> evidence = rig.completeStep(verifyHandler(), new VerifyDatacenter(NEW, OLD, List.of("stale")));

        assertThat(evidence)
                .anyMatch(line -> line.contains(RebuildTableFixture.STALE_ROWS + " rows of stale are equal"));
    }

    @Test
    @Order(4)
    void aDifferenceBetweenTheQuorumsIsFound() {
        replicate("stale", Map.of(OLD, 3));
        assertThat(Objects.requireNonNull(foreseen).findDrift())
                .extracting(Difference::toString)
                .containsExactly("keyspace stale is NetworkTopologyStrategy{dc_old=3}, expected"
                        + " NetworkTopologyStrategy{dc_moved=3, dc_old=3}");
        try (CqlSession operator = TestCql.openSession(TestLab.operatorClientConfig())) {
            operator.execute(SimpleStatement.newInstance("DELETE FROM stale.t WHERE id = 17")
                    .setConsistencyLevel(LOCAL_QUORUM));
        }
        replicate("stale", Map.of(OLD, 3, NEW, 3));

        Outcome outcome = rig.pollUntil(
                new FastClock().wrap(verifyHandler()),
                new VerifyDatacenter(NEW, OLD, List.of("stale")),
                end -> !(end instanceof Outcome.Waiting));

        assertThat(outcome).isInstanceOfSatisfying(Outcome.Failed.class, failed -> assertThat(failed.reason())
                .contains("1 row of stale.t, with the key 0x00000011"));
    }

    @Test
    @Order(5)
    void aTargetThatIsKilledInItsRebuildIsWaitedForAndCompletedAfterwards() {
        throttle(2);
        LabNode victim = target.nodes().get(0);
        RebuildHandler handler = rebuildHandler();
        // A call for a few ranges may have ended before anybody looks.
        rig.pollUntil(
                handler,
                rebuild("bulk"),
                outcome ->
                        streams(outcome, victim.address()) && lifecycle(victim.address()) == NodeLifecycle.REBUILDING);
        victim.kill();

        Outcome waits = rig.continueUntil(
                handler, rebuild("bulk"), outcome -> detail(outcome).contains("to come back"));
        target.startNode(victim);
        throttle(0);
        Outcome end = rig.continueUntil(handler, rebuild("bulk"), outcome -> !(outcome instanceof Outcome.Waiting));

        assertThat(detail(waits)).contains(victim.address());
        assertThat(end).isInstanceOf(Outcome.Done.class);
        assertThat(rig.readLocalIds("bulk.t", victim.address())).hasSize(RebuildTableFixture.BULK_ROWS);
        assertThat(rig.readIds("bulk.t", victim.address(), LOCAL_QUORUM)).hasSize(RebuildTableFixture.BULK_ROWS);
    }

    @Test
    @Order(6)
    void aSourceThatIsKilledInARebuildIsMadeUpForByTheOthers() {
        throttle(2);
        LabNode victim = source.nodes().get(1);
        RebuildHandler handler = rebuildHandler();
        rig.pollUntil(handler, rebuild("bulk"), outcome -> detail(outcome).contains("from " + victim.address()));
        victim.kill();
        throttle(0);

        Outcome end = rig.continueUntil(handler, rebuild("bulk"), outcome -> !(outcome instanceof Outcome.Waiting));
        source.startNode(victim);

        assertThat(end).isInstanceOf(Outcome.Done.class);
        target.addresses().forEach(address -> assertThat(rig.readLocalIds("bulk.t", address))
                .hasSize(RebuildTableFixture.BULK_ROWS));
    }

    @Test
    @Order(7)
    void anotherConvoyFollowsARebuildThatItsPredecessorBegan() {
        throttle(2);
        RebuildStreams streams = new RebuildStreams(rig, target.addresses().get(0));
        List<StreamPlan> caught = new ArrayList<>();
        // The rebuild is told of before its first stream is, and that may have ended before anybody looks.
        rig.pollUntil(rebuildHandler(), rebuild("bulk"), outcome -> {
            streams.findRunning().ifPresent(caught::add);
            return !caught.isEmpty();
        });
        StreamPlan running = caught.get(0);
        throttle(0);

        try (CassandraRig successor = new CassandraRig(TestLab.CLUSTER, source.addresses())) {
            RebuildHandler handler = rebuildHandler(successor);
            Outcome end = rig.continueUntil(handler, rebuild("bulk"), outcome -> !(outcome instanceof Outcome.Waiting));

            assertThat(end).isInstanceOf(Outcome.Done.class);
        }
        assertThat(streams.listAll().stream()
                        .filter(stream -> stream.peers().equals(running.peers()))
                        .filter(stream -> !stream.startedAt().isBefore(running.startedAt())))
                .as("the stream that ran was followed, not begun again")
                .extracting(StreamPlan::id)
                .containsExactly(running.id());
    }

    @Test
    @Order(8)
    void whereEachRangeHasOneSourceAloneSeveralSendAtTheSameTime() {
        tables.createKeyspace("scattered", 1);
        tables.writeFiles("scattered");
        replicate("scattered", Map.of(OLD, 1, NEW, 1));

        rig.completeStep(rebuildHandler(), rebuild("scattered"));

        assertThat(rig.readLocalIds("scattered.t", target.addresses().get(0)))
                .hasSize(RebuildTableFixture.ROWS_IN_FILES);
        assertThat(target.addresses().stream().flatMap(node -> new RebuildStreams(rig, node).listAll().stream()))
                .anyMatch(stream -> stream.peers().size() > 1);
        rig.clusterConnections().connectToAnyNode().executeSchemaChange("DROP KEYSPACE scattered");
    }

    @Test
    @Order(8)
    void tablesThatComeAndGoMeanwhileDoNotKeepAVerificationFromItsEnd() {
        try (TemporaryTableJob passing = TemporaryTableJob.startIn("bulk")) {
            await().atMost(Duration.ofMinutes(3)).until(() -> passing.changeCount() > 0);
            int enough = passing.changeCount() + 4;
            while (passing.changeCount() < enough) {
                List<String> evidence =
                        rig.completeStep(verifyHandler(), new VerifyDatacenter(NEW, OLD, List.of("bulk")));

                assertThat(evidence).anyMatch(line -> line.contains("bulk"));
            }
        }
    }

    @Test
    @Order(8)
    void aDamagedFileIsFoundWhereAPlainRebuildCopiesIt() {
        tables.createKeyspace("damaged", 3);
        tables.writeFiles("damaged");
        LabNode third = source.nodes().get(2);
        CheckFilesHandler handler = new CheckFilesHandler(rig.connections());
        try (DamagedFile file = DamagedFile.damageFirstFile(rig, third.address(), "damaged")) {
            Outcome found = rig.pollUntil(
                    handler,
                    new CheckFiles(OLD, List.of("bulk", "damaged")),
                    outcome -> !(outcome instanceof Outcome.Waiting));

            assertThat(found).isInstanceOfSatisfying(Outcome.Failed.class, failed -> assertThat(failed.reason())
                    .contains(third.address() + ", damaged: ")
                    .contains(file.name()));

            replicate("damaged", Map.of(OLD, 3, NEW, 3));
            new PlainRebuild(rig, "damaged").rebuildNode(target.addresses().get(0));

            assertThat(rig.pollUntil(
                            handler,
                            new CheckFiles(NEW, List.of("damaged")),
                            outcome -> !(outcome instanceof Outcome.Waiting)))
                    .as("the damage has been copied without a word")
                    .isInstanceOf(Outcome.Failed.class);
        }

        assertThat(rig.completeStep(handler, new CheckFiles(OLD, List.of("damaged"))))
                .singleElement()
                .asString()
                .startsWith("All files of 1 keyspace on 3 nodes of " + OLD);
        rig.clusterConnections().connectToAnyNode().executeSchemaChange("DROP KEYSPACE damaged");
    }

    @Test
    @Order(8)
    void nodesSendAsFastAsThePlanSaysAndAsBeforeAfterwards() {
        Map<String, Double> before = StreamLimitProbe.readLimits(rig, source.addresses());
        RebuildDatacenter step = new RebuildDatacenter(NEW, OLD, List.of("bulk"), 3, Optional.of(7L << 20));
        // So little is copied that one look may be enough, and at its end the nodes have their limits back.
        List<Map<String, Double>> meanwhile = new ArrayList<>();
        // One that has not seen clients wait in an earlier test, and so does not slow down.
        try (CassandraRig convoy = new CassandraRig(TestLab.CLUSTER, source.addresses())) {
            RebuildStreamThrottle watched = new RebuildStreamThrottle(LEASES, convoy.connections()) {
                @Override
                public void applyLimits(
                        Cluster cluster,
                        RunId run,
                        Collection<String> nodes,
                        Optional<Long> bytesPerSecond,
                        AdaptiveConcurrencyLimit concurrencyLimit) {
                    super.applyLimits(cluster, run, nodes, bytesPerSecond, concurrencyLimit);
                    meanwhile.add(StreamLimitProbe.readLimits(rig, source.addresses()));
                }
            };

            convoy.completeStep(
                    new RebuildHandler(
                            convoy.connections(), RebuildSettings.DEFAULT, watched, new WithdrawnReplicas(LEASES)),
                    step);
        }

        assertThat(meanwhile).anySatisfy(limits -> assertThat(limits)
                .containsEntry(source.addresses().get(0) + " InterDCStreamThroughputMebibytesPerSec", 7.0)
                .containsEntry(
                        source.addresses().get(1) + " EntireSSTableInterDCStreamThroughputMebibytesPerSec", 7.0));
        assertThat(StreamLimitProbe.readLimits(rig, source.addresses())).isEqualTo(before);
        assertThat(LEASES.listLeases(rig.cluster().name())).isEmpty();
    }

    @Test
    @Order(9)
    void guardrailsKeepTablesOnEveryNodeAndAreGivenBack() {
        CassandraSchemaGuard guard = new CassandraSchemaGuard(rig.connections());
        List<NodeGuardrails> before = guard.readGuardrails(rig.cluster());

        assertThat(guard.enforce(rig.cluster())).hasSize(6).allMatch(NodeGuardrails::enforced);
        assertThat(asApplication("DROP TABLE stale.t")).contains("not allowed");
        assertThat(asApplication("TRUNCATE stale.t")).contains("not allowed");
        List<NodeGuardrails.GuardrailSetting> originals =
                before.stream().flatMap(node -> node.settings().stream()).toList();

        assertThat(guard.restore(rig.cluster(), originals)).noneMatch(NodeGuardrails::enforced);
        assertThat(guard.readGuardrails(rig.cluster())).isEqualTo(before);
    }

    @Test
    @Order(10)
    void aDropFailsAPlainRebuildAndTheFreezeKeepsItAway() throws Exception {
        throttle(1);
        Future<Optional<String>> plain =
                new PlainRebuild(rig, "dropped").startRebuild(target.addresses().get(0));
        assertThat(asApplication("DROP TABLE dropped.t")).isEmpty();
        throttle(0);
        assertThat(plain.get(2, TimeUnit.MINUTES)).as("why the rebuild failed").isPresent();
        tables.createTable("dropped");
        tables.writeFiles("dropped");

        rebuildBehindTheFreeze("dropped", "DROP TABLE dropped.t");
    }

    @Test
    @Order(11)
    void aTruncationComesBackFromAPlainRebuildAndTheFreezeKeepsItAway() throws Exception {
        throttle(1);
        Future<Optional<String>> plain = new PlainRebuild(rig, "truncated")
                .startRebuild(target.addresses().get(0));
        assertThat(asApplication("TRUNCATE truncated.t")).isEmpty();
        throttle(0);
        assertThat(plain.get(2, TimeUnit.MINUTES)).as("why the rebuild failed").isEmpty();
        assertThat(rig.readIds("truncated.t", source.addresses().get(0), LOCAL_QUORUM))
                .isEmpty();
        assertThat(rig.readLocalIds("truncated.t", target.addresses().get(0)))
                .as("rows that nobody has any more, and that are back")
                .isNotEmpty();
        tables.writeFiles("truncated");

        rebuildBehindTheFreeze("truncated", "TRUNCATE truncated.t");
    }

    private static void rebuildBehindTheFreeze(String keyspace, String statement) {
        throttle(1);
        CassandraSchemaGuard guard = new CassandraSchemaGuard(rig.connections());
        List<NodeGuardrails.GuardrailSetting> originals = guard.readGuardrails(rig.cluster()).stream()
                .flatMap(node -> node.settings().stream())
                .toList();
        guard.enforce(rig.cluster());
        RebuildHandler handler = rebuildHandler();
        rig.pollUntil(
                handler,
                rebuild(keyspace),
                outcome -> streams(outcome, target.addresses().get(0)));
        assertThat(asApplication(statement)).contains("not allowed");
        throttle(0);

        Outcome end = rig.continueUntil(handler, rebuild(keyspace), outcome -> !(outcome instanceof Outcome.Waiting));

        guard.restore(rig.cluster(), originals);
        assertThat(end).isInstanceOf(Outcome.Done.class);
        target.addresses().forEach(address -> assertThat(rig.readLocalIds(keyspace + ".t", address))
                .hasSize(RebuildTableFixture.ROWS_IN_FILES));
    }

    @Test
    @Order(12)
    void aClientThatIsStillConnectedIsNamed() {
        var handler = ClientProofs.createHandler(rig, new KnownTools(List.of("reaper"), List.of()));
        ProveNoClients step = new ProveNoClients(NEW, Duration.ofSeconds(1));
        try (CqlSession application = TestCql.openSession(
                LabAccounts.applicationLogin(target.addresses().subList(1, 2), NEW))) {
            assertThat(application.isClosed()).isFalse();
            Outcome outcome = rig.pollUntil(handler, step, ignored -> true);

            assertThat(StepObjections.listIn(outcome)).singleElement().satisfies(client -> {
                assertThat(client.name()).isEqualTo("client:application/java");
                assertThat(client.detail())
                        .contains("from 127.0.0.1", target.addresses().get(1));
            });
        }

        Outcome end = rig.pollUntil(handler, step, outcome -> outcome instanceof Outcome.Done);

        assertThat(((Outcome.Done) end).evidence()).anyMatch(line -> line.contains("3 nodes of " + NEW));
    }

    @Test
    @Order(13)
    void theDatacenterLeavesAgain() {
        rig.completeStep(new ClearRebuildHistoryHandler(rig.connections()), new ForgetRebuild(NEW));
        target.addresses().forEach(address -> assertThat(
                        rig.clusterConnections().capabilities(address).readAvailableRanges())
                .isEmpty());
        RebuildTableFixture.KEYSPACES.forEach(keyspace -> replicate(keyspace, Map.of(OLD, 3)));
        replicate("system_auth", Map.of(OLD, 3, NEW, 1));
        LabNode stopped = target.nodes().get(2);
        stopped.stop();

        // The plan's last node is dead and is removed first, so the second one is the last and needs force.
        for (String address : target.addresses()) {
            rig.completeStep(
                    new DecommissionNodeHandler(rig.connections()),
                    new DecommissionNode(address, NEW, address.equals(stopped.address())));
        }
        rig.completeStep(new LeaveDatacenterHandler(rig.connections()), new LeaveDatacenter(NEW));
        replicate("system_auth", Map.of(OLD, 3));
        rig.completeStep(new DropSuperuserHandler(rig.connections()), new DropSuperuser(CassandraRig.CONVOY_ROLE));

        Topology topology = new TopologyObserver(rig.connections()).observe(rig.cluster());
        assertThat(topology.members()).extracting(RingMember::datacenter).containsOnly(OLD);
        assertThat(topology.superusers()).doesNotContain(CassandraRig.CONVOY_ROLE);
    }

    /** What the cluster objects to; empty where it did as it was told. */
    private static String asApplication(String statement) {
        try (CqlSession session = TestCql.openSession(TestLab.applicationClientConfig())) {
            session.execute(statement);
            return "";
        } catch (DriverException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** At the senders, in MiB/s; 0 lifts it. */
    private static void throttle(int mebibytesPerSecond) {
        List<String> senders = source.nodes().stream()
                .filter(LabNode::isRunning)
                .map(LabNode::address)
                .toList();
        TestJmx.throttleStreams(senders, mebibytesPerSecond);
    }

    private static void replicate(String keyspace, Map<String, Integer> factors) {
        rig.completeStep(
                new SetReplicationHandler(rig.connections()),
                new SetReplication(keyspace, Replication.perDatacenter(factors)));
    }

    private static RebuildDatacenter rebuild(String keyspace) {
        return new RebuildDatacenter(NEW, OLD, List.of(keyspace), 2);
    }

    private static RebuildHandler rebuildHandler() {
        return rebuildHandler(rig);
    }

    private static RebuildHandler rebuildHandler(CassandraRig convoy) {
        return new RebuildHandler(
                convoy.connections(),
                RebuildSettings.DEFAULT,
                new RebuildStreamThrottle(LEASES, convoy.connections()),
                new WithdrawnReplicas(LEASES));
    }

    private static VerifyDatacenterHandler verifyHandler() {
        return new VerifyDatacenterHandler(rig.connections(), MARKS);
    }

    private static boolean streams(Outcome outcome, String target) {
        return progress(outcome).parts().stream()
                .anyMatch(part -> part.name().equals(target) && part.detail().contains("streams"));
    }

    private static String detail(Outcome outcome) {
        Progress progress = progress(outcome);
        return progress.detail() + progress.parts();
    }

    private static Progress progress(Outcome outcome) {
        return outcome instanceof Outcome.Waiting waiting ? waiting.progress() : Progress.unmeasured("" + outcome);
    }

    private static NodeLifecycle lifecycle(String address) {
        return new CassandraStatusProbe(rig.connections())
                .observeNodes(rig.cluster()).stream()
                        .filter(node -> node.address().equals(address))
                        .findFirst()
                        .orElseThrow()
                        .lifecycle();
    }
}
