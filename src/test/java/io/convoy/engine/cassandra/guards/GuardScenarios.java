package io.convoy.engine.cassandra.guards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.convoy.common.base.StepId;
import io.convoy.engine.cassandra.baseline.NodeHintCounts;
import io.convoy.engine.cassandra.baseline.Pass;
import io.convoy.engine.cassandra.baseline.PassLog;
import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.engine.cassandra.guards.KeyspaceMove.Phase;
import io.convoy.engine.cassandra.model.Cql;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.engine.cassandra.rebuild.TableReset;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.lab.cassandraclients.TestJmx;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.guard.DeletionGuards;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import io.convoy.migration.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.Replication;
import io.convoy.migration.plan.model.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Scenarios that exercise passes and deletion guards on two real datacenters of one node each. */
public final class GuardScenarios {

    private static final String OLD = "dc_old";
    private static final String NEW = "dc_new";
    private static final Replication BOTH_DATACENTERS = Replication.perDatacenter(Map.of(OLD, 1, NEW, 1));
    private static final String REPLICATION_CLAUSE = " WITH replication = " + Cql.formatReplication(BOTH_DATACENTERS);

    private final CassandraRig rig;
    private final LabCluster source;
    private final String oldNode;
    private final String newNode;
    private final StepHandler<SetReplication, ?> replicationHandler;

    public GuardScenarios(
            CassandraRig rig, LabCluster source, LabCluster target, StepHandler<SetReplication, ?> replicationHandler) {
        this.rig = rig;
        this.source = source;
        this.oldNode = source.addresses().get(0);
        this.newNode = target.addresses().get(0);
        this.replicationHandler = replicationHandler;
    }

    /**
     * Checks that a counter update missed after the sample arrives before the withdrawal. The counter's table has COMPACT
     * STORAGE and no clustering column, so its hidden columns must not be selected.
     */
    public void missACounterUpdateAfterTheSample() {
        changeSchema("CREATE KEYSPACE tallies" + REPLICATION_CLAUSE);
        changeSchema("CREATE TABLE tallies.t (id int PRIMARY KEY, \"C0\" counter) WITH COMPACT STORAGE");
        executeWrite(oldNode, "UPDATE tallies.t SET \"C0\" = \"C0\" + 1 WHERE id = 1", ConsistencyLevel.ALL);
        KeyspaceMove move = beginMove("tallies");
        assertThat(move.complete(Phase.SAMPLE))
                .singleElement()
                .asString()
                .contains("1 row of tallies", "None differed");
        // Writing while the new datacenter is no replica imitates a dropped update: there is no hint, no counter change
        // and no restart.
        rig.completeStep(replicationHandler, new SetReplication("tallies", BOTH_DATACENTERS.withoutDatacenter(NEW)));
        executeWrite(oldNode, "UPDATE tallies.t SET \"C0\" = \"C0\" + 1 WHERE id = 1", ConsistencyLevel.ALL);
        rig.completeStep(replicationHandler, new SetReplication("tallies", BOTH_DATACENTERS));

        move.withdrawOldReplicas(replicationHandler);
        assertThat(readReplication("tallies")).isEqualTo(BOTH_DATACENTERS.withoutDatacenter(OLD));
        assertThat(rig.clusterConnections()
                        .cqlNode(newNode)
                        .queryRows("SELECT \"C0\" FROM tallies.t")
                        .get(0)
                        .getLong(0))
                .isEqualTo(2);
    }

    public void createAKeyspaceThatNoStepMoves() {
        changeSchema("CREATE KEYSPACE sudden WITH replication = "
                + Cql.formatReplication(BOTH_DATACENTERS.withoutDatacenter(NEW)));
        KeyspaceMove move = beginMove("busy");
        ChangePlan plan = buildPlan(
                new SetReplication("busy", BOTH_DATACENTERS),
                new VerifyDatacenter(NEW, OLD, List.of("busy")),
                new PointOfNoReturn(""),
                new SetReplication("busy", BOTH_DATACENTERS.withoutDatacenter(OLD)),
                new DecommissionNode(oldNode, OLD, true));
        for (int index : List.of(2, 4)) {
            Position position = new Position(plan, index, Direction.FORWARD);
            StepContext context = new StepContext(
                    StepDriver.RUN,
                    new StepId("step"),
                    Direction.FORWARD,
                    rig.cluster(),
                    1,
                    Instant.now(),
                    Instant.now(),
                    Optional.empty(),
                    move.driver().notes());

            Outcome outcome = new DeletionGuards(TestChecks.of(move.listGuards()))
                    .check(position.currentSteps().get(0), position, context)
                    .orElseThrow();

            assertThat(listObjectionNames(outcome)).contains("keyspace:sudden@dc_old");
            assertThat(listObjectionNames(outcome).contains("keyspace:busy@dc_old"))
                    .as("a keyspace that a later step moves")
                    .isEqualTo(index == 4);
        }
        // An older plan may still name a datacenter that no longer exists.
        rig.completeStep(
                replicationHandler, new SetReplication("sudden", BOTH_DATACENTERS.withReplicas("analytics", 1)));
        assertThat(readReplication("sudden")).isEqualTo(BOTH_DATACENTERS);
    }

    /**
     * Checks that no row is lost when an unrepaired keyspace leaves SimpleStrategy. Each row is on one of its two
     * replicas, and the new strategy keeps the same node for all rows.
     */
    public void leaveSimpleStrategyWithoutARepair() {
        changeSchema("CREATE KEYSPACE legacy WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
        changeSchema("CREATE TABLE legacy.t (id int PRIMARY KEY)");
        IntStream.range(0, 50)
                .forEach(id ->
                        executeWrite(oldNode, "INSERT INTO legacy.t (id) VALUES (" + id + ")", ConsistencyLevel.ALL));
        rig.completeStep(
                replicationHandler,
                new SetReplication("legacy", new Replication(Replication.SIMPLE, Map.of("replication_factor", 2))));
        assertThat(rig.readLocalIds("legacy.t", oldNode)).hasSizeLessThan(50);
        ChangePlan plan = buildPlan(
                new SetReplication("legacy", BOTH_DATACENTERS.withoutDatacenter(NEW)),
                new RepairKeyspace("legacy", List.of(OLD, NEW)));

        beginMove("busy")
                .pollGuarded(
                        replicationHandler, new Position(plan, 0, Direction.FORWARD), Outcome.Done.class::isInstance);

        assertThat(rig.readIds("legacy.t", oldNode, ConsistencyLevel.ALL)).hasSize(50);
    }

    /**
     * Checks that a rollback pulls the write of an undelivered hint. No node is restarted and no hint is counted as lost, but
     * Cassandra does not list the hint.
     */
    public void pauseTheDeliveryOfAHint() {
        KeyspaceMove move = createSampledKeyspace("carts");
        Position undo = move.locate(Phase.REPLICATE, Direction.BACK);
        invokeOperation(newNode, "hints:type=HintsService", "pauseDispatch");
        invokeOperation(oldNode, "db:type=StorageService", "stopGossiping");
        awaitGossip(newNode, oldNode, false);
        executeWrite(newNode, "INSERT INTO carts.t (id) VALUES (1)", ConsistencyLevel.LOCAL_QUORUM);
        invokeOperation(oldNode, "db:type=StorageService", "startGossiping");
        awaitGossip(newNode, oldNode, true);

        try {
            assertThat(readIds("carts.t", oldNode)).isEmpty();
            move.pollGuarded(replicationHandler, undo, Outcome.Done.class::isInstance);
            assertThat(readIds("carts.t", oldNode)).containsExactly(1);
        } finally {
            invokeOperation(newNode, "hints:type=HintsService", "resumeDispatch");
        }

        await("a delivered hint is counted").atMost(Duration.ofMinutes(1)).until(() -> NodeHintCounts.takeSnapshot(
                        rig.clusterConnections(),
                        List.of(newNode),
                        Instant.now(),
                        rig.connections().executor())
                .nodes()
                .orElseThrow()
                .values()
                .stream()
                .anyMatch(node -> node.undelivered() <= 0));
    }

    /** A row that only the new node has stands for a missed deletion whose tombstone is purged. */
    public void outlastTheGracePeriodOfOneTable() {
        changeSchema("CREATE KEYSPACE expiring WITH replication = "
                + Cql.formatReplication(BOTH_DATACENTERS.withoutDatacenter(OLD)));
        changeSchema("CREATE TABLE expiring.brief (id int PRIMARY KEY) WITH gc_grace_seconds = 3600");
        changeSchema("CREATE TABLE expiring.lasting (id int PRIMARY KEY)");
        IntConsumer insert = id -> List.of("brief", "lasting")
                .forEach(table -> executeWrite(
                        oldNode, "INSERT INTO expiring." + table + " (id) VALUES (" + id + ")", ConsistencyLevel.ALL));
        insert.accept(1);
        changeSchema("ALTER KEYSPACE expiring" + REPLICATION_CLAUSE);
        insert.accept(2);
        KeyspaceMove move = beginMove("expiring");
        writeAfterTheHintWindow("INSERT INTO expiring.lasting (id) VALUES (3)");

        move.pollUntil(
                Phase.CATCH_UP,
                outcome -> hasStopped(outcome)
                        || !TableReset.listTimes(move.driver().notes(), NEW).isEmpty());

        assertThat(readIds("expiring.brief", newNode)).isEmpty();
        assertThat(readIds("expiring.lasting", newNode)).containsOnly(1, 2);

        move.complete(Phase.CATCH_UP);

        assertThat(readIds("expiring.brief", newNode)).containsOnly(2);
        assertThat(readIds("expiring.lasting", newNode)).containsOnly(1, 2, 3);
        assertThat(readIds("expiring.brief", oldNode)).containsOnly(2);
        assertThat(readIds("expiring.lasting", oldNode)).containsOnly(2, 3);
    }

    /** Convoy takes the dropped hint for an outage of the default window, which is three hours. */
    private void writeAfterTheHintWindow(String statement) {
        TestJmx.invokeOperation(newNode, "stopGossiping");
        try {
            awaitGossip(oldNode, newNode, false);
            TestJmx.setAttribute(oldNode, "StorageProxy", "MaxHintWindow", 1);
            executeWrite(oldNode, statement, ConsistencyLevel.LOCAL_QUORUM);
        } finally {
            TestJmx.setAttribute(oldNode, "StorageProxy", "MaxHintWindow", (int)
                    Duration.ofHours(3).toMillis());
            TestJmx.invokeOperation(newNode, "startGossiping");
        }
        awaitGossip(oldNode, newNode, true);
    }

    private void awaitGossip(String observer, String node, boolean isUp) {
        await().atMost(Duration.ofMinutes(3))
                .until(() -> rig.clusterConnections()
                                .storageService(observer)
                                .liveNodes()
                                .contains(node)
                        == isUp);
    }

    private KeyspaceMove createSampledKeyspace(String keyspace) {
        changeSchema("CREATE KEYSPACE " + keyspace + REPLICATION_CLAUSE);
        changeSchema("CREATE TABLE " + keyspace + ".t (id int PRIMARY KEY)");
        KeyspaceMove move = beginMove(keyspace);
        move.complete(Phase.SAMPLE);
        return move;
    }

    private KeyspaceMove beginMove(String keyspace) {
        return KeyspaceMove.beginWithoutWriters(rig, new VerifyDatacenter(NEW, OLD, List.of(keyspace)));
    }

    /**
     * Checks that a rollback waits for a pass. The old node is down while a client writes to the new one, which
     * stores no hint.
     */
    public void rollBackAfterTheOldNodeMissedWrites() {
        KeyspaceMove move = createSampledKeyspace("shop");
        Position undo = move.locate(Phase.REPLICATE, Direction.BACK);
        move.awaitOpenGate();
        TestJmx.flushSchema(oldNode);
        source.nodes().get(0).stop();
        awaitGossip(newNode, oldNode, false);
        TestJmx.setAttribute(newNode, "StorageProxy", "HintedHandoffEnabled", false);
        executeWrite(newNode, "INSERT INTO shop.t (id) VALUES (2)", ConsistencyLevel.LOCAL_QUORUM);
        TestJmx.setAttribute(newNode, "StorageProxy", "HintedHandoffEnabled", true);

        assertThat(listObjectionNames(move.pollGuarded(
                        replicationHandler,
                        move.locate(Phase.WITHDRAWAL, Direction.FORWARD),
                        GuardScenarios::hasStopped)))
                .containsExactly("node:" + oldNode);
        assertThat(move.driver()
                        .pollUntil(
                                replicationHandler,
                                new SetReplication("shop", BOTH_DATACENTERS.withoutDatacenter(OLD)),
                                GuardScenarios::hasStopped)
                        .toString())
                .as("a node that was shut down cleanly, and only moments ago")
                .contains("Start " + oldNode)
                .doesNotContain("removenode");
        assertThat(listObjectionNames(move.pollGuarded(replicationHandler, undo, GuardScenarios::hasStopped)))
                .containsExactly("keyspace:shop@dc_new");

        source.startNode(source.nodes().get(0));
        awaitGossip(newNode, oldNode, true);
        move.pollGuarded(
                replicationHandler, undo, outcome -> !listPasses(move, NEW, OLD).isEmpty());
        assertThat(readReplication("shop")).isEqualTo(BOTH_DATACENTERS);
        assertThat(readIds("shop.t", oldNode)).isEmpty();

        move.pollGuarded(replicationHandler, undo, Outcome.Done.class::isInstance);
        assertThat(readReplication("shop")).isEqualTo(BOTH_DATACENTERS.withoutDatacenter(NEW));
        assertThat(rig.readIds("shop.t", oldNode, ConsistencyLevel.LOCAL_QUORUM))
                .containsExactly(2);
    }

    /**
     * Checks that the cutover waits for a keyspace that the plan does not know, and fills it once it has been altered.
     */
    public void fillAKeyspaceThatWasCreatedDuringTheRebuild() {
        KeyspaceMove move = beginMove("busy");
        SchemaReader.readReplications(rig.clusterConnections().connectToAnyNode())
                .keySet()
                .forEach(keyspace -> Waiver.save(
                        move.driver().notes(),
                        new Waiver(
                                StepObjection.waivable("keyspace", keyspace, ""),
                                "of another scenario",
                                "test",
                                Instant.now())));
        ClientGateProof proof = new KeyspaceCopyProof(move.clusterAccess());
        changeSchema("CREATE KEYSPACE late WITH replication = "
                + Cql.formatReplication(BOTH_DATACENTERS.withoutDatacenter(NEW)));
        changeSchema("CREATE TABLE late.t (id int PRIMARY KEY)");
        executeWrite(oldNode, "INSERT INTO late.t (id) VALUES (1)", ConsistencyLevel.ALL);
        assertThat(listObjectionNames(move.pollGate(proof, GuardScenarios::hasStopped)))
                .containsExactly("keyspace:late");

        changeSchema("ALTER KEYSPACE late" + REPLICATION_CLAUSE);
        assertThat(readIds("late.t", newNode)).isEmpty();

        move.pollGate(proof, Outcome.Done.class::isInstance);
        assertThat(rig.readIds("late.t", newNode, ConsistencyLevel.LOCAL_QUORUM))
                .containsExactly(1);
    }

    public void moveAnUndisturbedKeyspace() {
        KeyspaceMove move = createSampledKeyspace("calm");

        move.complete(Phase.CATCH_UP);
        move.awaitOpenGate();
        move.complete(Phase.LAST_PASS);
        move.withdrawOldReplicas(replicationHandler);

        assertThat(listPasses(move, OLD, NEW)).extracting(Pass::reason).containsExactly(Pass.Reason.CLIENTS_LEFT);
        assertThat(move.driver().notes().listMeasurements().toString())
                .contains("The last pass began", "Hints on dc_old");
    }

    private static List<Pass> listPasses(KeyspaceMove move, String origin, String destination) {
        return PassLog.load(move.driver().notes(), new WriteFlow(origin, destination))
                .passes();
    }

    private ChangePlan buildPlan(Step... steps) {
        return KeyspaceMove.buildPlan(
                rig, Stream.of(steps).map(KeyspaceMove::draft).toList());
    }

    private Set<Integer> readIds(String table, String node) {
        return rig.readIds(table, node, ConsistencyLevel.LOCAL_QUORUM);
    }

    private static boolean hasStopped(Outcome outcome) {
        return !(outcome instanceof Outcome.Waiting);
    }

    private static List<String> listObjectionNames(Outcome outcome) {
        assertThat(outcome).isInstanceOf(Outcome.NeedsOperator.class);
        return StepObjections.listIn(outcome).stream().map(StepObjection::name).toList();
    }

    private Replication readReplication(String keyspace) {
        return SchemaReader.readReplication(rig.clusterConnections().connectToAnyNode(), keyspace)
                .orElseThrow();
    }

    private void changeSchema(String statement) {
        rig.clusterConnections().cqlNode(oldNode).executeSchemaChange(statement);
        await().atMost(Duration.ofMinutes(3)).until(() -> rig.clusterConnections()
                .storageService(oldNode)
                .schemaVersion()
                .equals(rig.clusterConnections().storageService(newNode).schemaVersion()));
    }

    private void executeWrite(String coordinator, String statement, ConsistencyLevel level) {
        rig.clusterConnections()
                .cqlNode(coordinator)
                .session()
                .execute(SimpleStatement.newInstance(statement)
                        .setConsistencyLevel(level)
                        .setTimeout(Duration.ofMinutes(1)));
    }

    private void invokeOperation(String node, String bean, String operation) {
        rig.clusterConnections()
                .jmxNode(node)
                .call(beans -> String.valueOf(beans.invoke(
                        StorageService.toObjectName("org.apache.cassandra." + bean),
                        operation,
                        new Object[0],
                        new String[0])));
    }
}
