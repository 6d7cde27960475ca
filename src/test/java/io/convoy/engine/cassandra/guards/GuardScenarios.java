package io.convoy.engine.cassandra.guards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.convoy.common.base.StepId;
import io.convoy.engine.cassandra.baseline.ComparisonBaselines;
import io.convoy.engine.cassandra.baseline.GossipedShutdowns;
import io.convoy.engine.cassandra.baseline.InMemoryComparisonBaselines;
import io.convoy.engine.cassandra.baseline.NodeHintCounts;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.model.Cql;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.engine.cassandra.verify.RepairKeyspaceHandler;
import io.convoy.engine.cassandra.verify.VerifyDatacenterHandler;
import io.convoy.lab.cassandraclients.TestJmx;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.guard.ClientGates;
import io.convoy.migration.execution.guard.DeletionGuard;
import io.convoy.migration.execution.guard.DeletionGuards;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import io.convoy.migration.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep.Gate;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.Replication;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepDraft;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Scenarios that exercise the deletion guards on two real datacenters of one node each. */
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
    private final FastClock clock = new FastClock();
    private final StepDriver driver;
    private final VerifyDatacenterHandler comparisonHandler;
    private final DeletionGuard[] guards;
    private final GuardClusterAccess clusterAccess;
    private final ComparisonBaselines baselines = new InMemoryComparisonBaselines();

    public GuardScenarios(
            CassandraRig rig, LabCluster source, LabCluster target, StepHandler<SetReplication, ?> replicationHandler) {
        this.rig = rig;
        this.source = source;
        this.oldNode = source.addresses().get(0);
        this.newNode = target.addresses().get(0);
        this.replicationHandler = replicationHandler;
        this.driver = new StepDriver(
                rig.cluster(),
                new StepDriver.PollLimits(Duration.ofMinutes(3), Duration.ofMillis(300)),
                UnreachableException.class::isInstance);
        this.comparisonHandler = new VerifyDatacenterHandler(rig.connections(), baselines);
        this.clusterAccess = new LiveGuardClusterAccess(
                rig.connections(),
                comparisonHandler,
                new RepairKeyspaceHandler(rig.connections()),
                run -> Integer.MAX_VALUE);
        this.guards = new DeletionGuard[] {
            new ConversionGuard(clusterAccess),
            new DatacenterUseGuard(clusterAccess),
            new HintDeliveryGuard(clusterAccess),
            new ReplicaComparisonGuard(clusterAccess, baselines),
            new ReplicationDriftGuard(clusterAccess)
        };
    }

    /**
     * Checks that a counter update missed after the comparison stops the withdrawal. The counter's table has COMPACT
     * STORAGE and no clustering column, so its hidden columns must not be selected.
     */
    public void missACounterUpdateAfterTheComparison() {
        changeSchema("CREATE KEYSPACE tallies" + REPLICATION_CLAUSE);
        changeSchema("CREATE TABLE tallies.t (id int PRIMARY KEY, \"C0\" counter) WITH COMPACT STORAGE");
        executeWrite(oldNode, "UPDATE tallies.t SET \"C0\" = \"C0\" + 1 WHERE id = 1", ConsistencyLevel.ALL);
        assertThat(driver.completeStep(clock.wrap(comparisonHandler), comparisonStep("tallies", false)))
                .anyMatch(line -> line.contains("1 rows of tallies are equal"));
        // Writing while the new datacenter is no replica imitates a dropped update: there is no hint, no counter change
        // and no restart.
        driver.completeStep(replicationHandler, new SetReplication("tallies", BOTH_DATACENTERS.withoutDatacenter(NEW)));
        executeWrite(oldNode, "UPDATE tallies.t SET \"C0\" = \"C0\" + 1 WHERE id = 1", ConsistencyLevel.ALL);
        driver.completeStep(replicationHandler, new SetReplication("tallies", BOTH_DATACENTERS));

        Position withdrawal = new Position(buildPlan("tallies"), 3, Direction.FORWARD);
        pollUntil(withdrawal, Outcome.Done.class::isInstance);
        assertThat(readReplication("tallies")).isEqualTo(BOTH_DATACENTERS.withoutDatacenter(OLD));
        assertThat(driver.notes().listMeasurements().toString()).contains("Table tallies.t, at token");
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
        for (int index : List.of(2, 4)) {
            Position position = new Position(buildPlan("busy"), index, Direction.FORWARD);
            StepContext context = new StepContext(
                    StepDriver.RUN,
                    new StepId("step"),
                    Direction.FORWARD,
                    rig.cluster(),
                    1,
                    Instant.now(),
                    Instant.now(),
                    Optional.empty(),
                    driver.notes());

            Outcome outcome = new DeletionGuards(List.of(guards))
                    .check(position.currentSteps().get(0), position, context)
                    .orElseThrow();

            assertThat(listObjectionNames(outcome)).contains("keyspace:sudden@dc_old");
            assertThat(listObjectionNames(outcome).contains("keyspace:busy@dc_old"))
                    .as("a keyspace that a later step moves")
                    .isEqualTo(index == 4);
        }
        // An older plan may still name a datacenter that no longer exists.
        driver.completeStep(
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
        driver.completeStep(
                replicationHandler,
                new SetReplication("legacy", new Replication(Replication.SIMPLE, Map.of("replication_factor", 2))));
        assertThat(rig.readLocalIds("legacy.t", oldNode)).hasSizeLessThan(50);
        ChangePlan plan = buildPlan(
                draft(new SetReplication("legacy", BOTH_DATACENTERS.withoutDatacenter(NEW))),
                draft(new RepairKeyspace("legacy", List.of(OLD, NEW))));

        pollUntil(new Position(plan, 0, Direction.FORWARD), Outcome.Done.class::isInstance);

        assertThat(rig.readIds("legacy.t", oldNode, ConsistencyLevel.ALL)).hasSize(50);
    }

    /**
     * Checks that an undelivered hint stops the rollback. No node is restarted and no hint is counted as lost, but
     * Cassandra does not list the hint.
     */
    public void pauseTheDeliveryOfAHint() {
        createComparedKeyspace("carts");
        Position undo = new Position(buildPlan("carts"), 0, Direction.BACK);
        invokeOperation(newNode, "hints:type=HintsService", "pauseDispatch");
        invokeOperation(oldNode, "db:type=StorageService", "stopGossiping");
        awaitOldNode(false);
        executeWrite(newNode, "INSERT INTO carts.t (id) VALUES (1)", ConsistencyLevel.LOCAL_QUORUM);
        invokeOperation(oldNode, "db:type=StorageService", "startGossiping");
        awaitOldNode(true);

        try {
            assertThat(pollUntil(undo, GuardScenarios::hasStopped).toString())
                    .contains("keyspace:carts@dc_new", "1 row of carts.t");
        } finally {
            invokeOperation(newNode, "hints:type=HintsService", "resumeDispatch");
        }

        pollUntil(undo, Outcome.Done.class::isInstance);
        assertThat(rig.readIds("carts.t", oldNode, ConsistencyLevel.LOCAL_QUORUM))
                .containsExactly(1);
        await("a delivered hint is counted")
                .atMost(Duration.ofMinutes(1))
                .until(() -> NodeHintCounts.takeSnapshot(
                                        rig.clusterConnections(),
                                        List.of(newNode),
                                        Instant.now(),
                                        rig.connections().executor())
                                .undelivered()
                                .orElseThrow()
                                .getOrDefault(NEW, 1L)
                        <= 0);
    }

    private void awaitOldNode(boolean isUp) {
        await().atMost(Duration.ofMinutes(3))
                .until(() -> rig.clusterConnections()
                                .storageService(newNode)
                                .liveNodes()
                                .contains(oldNode)
                        == isUp);
    }

    private void createComparedKeyspace(String keyspace) {
        changeSchema("CREATE KEYSPACE " + keyspace + REPLICATION_CLAUSE);
        changeSchema("CREATE TABLE " + keyspace + ".t (id int PRIMARY KEY)");
        driver.completeStep(clock.wrap(comparisonHandler), comparisonStep(keyspace, false));
    }

    /**
     * Checks that a rollback waits for a repair. The old node is down while a client writes to the new one, which
     * stores no hint.
     */
    public void rollBackAfterTheOldNodeMissedWrites() {
        createComparedKeyspace("shop");
        Position undo = new Position(buildPlan("shop"), 0, Direction.BACK);
        ClientGateProof missedWrites = new MissedWritesProof(clusterAccess, baselines);
        assertThat(pollCutover(missedWrites, "shop", outcome -> true)).isInstanceOf(Outcome.Done.class);
        TestJmx.flushSchema(oldNode);
        stopOldNodeCleanly();
        TestJmx.setAttribute(newNode, "StorageProxy", "HintedHandoffEnabled", false);
        executeWrite(newNode, "INSERT INTO shop.t (id) VALUES (2)", ConsistencyLevel.LOCAL_QUORUM);
        TestJmx.setAttribute(newNode, "StorageProxy", "HintedHandoffEnabled", true);

        assertThat(listObjectionNames(pollUntil(undo, GuardScenarios::hasStopped)))
                .containsExactly("keyspace:shop@dc_new");
        assertThat(listObjectionNames(
                        pollUntil(new Position(undo.plan(), 3, Direction.FORWARD), GuardScenarios::hasStopped)))
                .containsExactly("node:" + oldNode);
        assertThat(driver.pollUntil(
                                replicationHandler,
                                new SetReplication("shop", BOTH_DATACENTERS.withoutDatacenter(OLD)),
                                GuardScenarios::hasStopped)
                        .toString())
                .as("a node that was shut down cleanly")
                .contains("Start " + oldNode, "nodetool removenode");

        source.startNode(source.nodes().get(0));
        awaitOldNode(true);
        assertThat(listObjectionNames(
                        pollUntil(undo, outcome -> outcome.toString().contains("1 row of shop.t"))))
                .containsExactly("keyspace:shop@dc_new");
        assertThat(readReplication("shop")).isEqualTo(BOTH_DATACENTERS);
        assertThat(pollCutover(
                        missedWrites,
                        "shop",
                        outcome -> outcome instanceof Outcome.Done
                                || outcome.toString().contains("1 row of shop.t")))
                .as("a cutover on the comparison from before the outage")
                .isInstanceOf(Outcome.NeedsOperator.class);

        driver.completeStep(
                new RepairKeyspaceHandler(rig.connections()), new RepairKeyspace("shop", List.of(OLD, NEW)));
        pollCutover(missedWrites, "shop", Outcome.Done.class::isInstance);
        pollUntil(undo, Outcome.Done.class::isInstance);
        assertThat(readReplication("shop")).isEqualTo(BOTH_DATACENTERS.withoutDatacenter(NEW));
        assertThat(rig.readIds("shop.t", oldNode, ConsistencyLevel.LOCAL_QUORUM))
                .containsExactly(2);
    }

    /**
     * Checks that the cutover waits for a keyspace that the plan does not know, also after it has been altered and
     * before it has been repaired.
     */
    public void fillAKeyspaceThatWasCreatedDuringTheRebuild() {
        SchemaReader.readReplications(rig.clusterConnections().connectToAnyNode())
                .keySet()
                .forEach(keyspace -> Waiver.save(
                        driver.notes(),
                        new Waiver(
                                StepObjection.waivable("keyspace", keyspace, ""),
                                "of another scenario",
                                "test",
                                Instant.now())));
        ClientGateProof proof = new KeyspaceCopyProof(clusterAccess);
        changeSchema("CREATE KEYSPACE late WITH replication = "
                + Cql.formatReplication(BOTH_DATACENTERS.withoutDatacenter(NEW)));
        changeSchema("CREATE TABLE late.t (id int PRIMARY KEY)");
        executeWrite(oldNode, "INSERT INTO late.t (id) VALUES (1)", ConsistencyLevel.ALL);
        assertThat(listObjectionNames(pollCutover(proof, "busy", GuardScenarios::hasStopped)))
                .containsExactly("keyspace:late");

        changeSchema("ALTER KEYSPACE late" + REPLICATION_CLAUSE);
        assertThat(pollCutover(proof, "busy", GuardScenarios::hasStopped).toString())
                .contains("1 row of late.t");

        driver.completeStep(
                new RepairKeyspaceHandler(rig.connections()), new RepairKeyspace("late", List.of(OLD, NEW)));
        pollCutover(proof, "busy", Outcome.Done.class::isInstance);
        assertThat(rig.readIds("late.t", newNode, ConsistencyLevel.LOCAL_QUORUM))
                .containsExactly(1);
    }

    /** Also checks the gossip status by which Convoy tells a restart from a crash. */
    private void stopOldNodeCleanly() {
        String hostId = rig.clusterConnections().storageService(oldNode).hostId();
        Instant startedAt = Instant.ofEpochMilli((Long) rig.clusterConnections()
                .jmxNode(oldNode)
                .call(beans -> beans.getAttribute(StorageService.toObjectName("java.lang:type=Runtime"), "StartTime")));
        Instant answeredAt = Instant.now();
        assertThat(GossipedShutdowns.findGeneration(rig.clusterConnections().jmxNode(newNode), hostId))
                .isEmpty();

        source.nodes().get(0).stop();
        awaitOldNode(false);

        assertThat(GossipedShutdowns.findGeneration(rig.clusterConnections().jmxNode(newNode), hostId))
                .hasValueSatisfying(generation -> assertThat(generation).isBetween(startedAt, answeredAt));
    }

    /** Polls a cutover gate that is done as soon as the proof holds. */
    private Outcome pollCutover(ClientGateProof proof, String plannedKeyspace, Predicate<Outcome> condition) {
        Gate gate = new Gate("Moved?");
        Position position = new Position(
                buildPlan(draft(gate), draft(comparisonStep(plannedKeyspace, true))), 0, Direction.FORWARD);
        StatelessHandler<Gate> handler = new StatelessHandler<>() {
            @Override
            public Class<Gate> stepType() {
                return Gate.class;
            }

            @Override
            public Outcome advance(Gate step, StepContext context) {
                return new ClientGates(List.of(proof))
                        .check(position, context, Attempt.begin(context.step(), Direction.FORWARD, 1, 0, context.now()))
                        .orElseGet(Outcome::done);
            }
        };
        return driver.pollUntil(clock.wrap(handler), gate, condition);
    }

    public void withdrawAnUnchangedKeyspace() {
        createComparedKeyspace("calm");

        pollUntil(new Position(buildPlan("calm"), 3, Direction.FORWARD), Outcome.Done.class::isInstance);

        assertThat(driver.notes().listMeasurements().toString())
                .contains("still holds by the marks", "Hints on dc_old")
                .doesNotContain("Compared again");
    }

    private Outcome pollUntil(Position position, Predicate<Outcome> condition) {
        List<Step> steps = position.currentSteps();
        return driver.pollUntil(
                clock.wrap(StepDriver.withGuards(replicationHandler, position, guards)),
                (SetReplication) steps.get(steps.size() - 1),
                condition);
    }

    private ChangePlan buildPlan(String keyspace) {
        return buildPlan(
                draft(new SetReplication(keyspace, BOTH_DATACENTERS))
                        .undoneBy(new SetReplication(keyspace, BOTH_DATACENTERS.withoutDatacenter(NEW)), ""),
                draft(comparisonStep(keyspace, false)),
                draft(new PointOfNoReturn("")),
                draft(new SetReplication(keyspace, BOTH_DATACENTERS.withoutDatacenter(OLD))),
                draft(new DecommissionNode(oldNode, OLD, true)));
    }

    private ChangePlan buildPlan(StepDraft... steps) {
        return new ChangePlan(
                "lab",
                rig.cluster().name(),
                "cassandra-add-datacenter",
                "",
                List.of(),
                List.of(),
                StepDraft.assignIds(List.of(steps)));
    }

    private static StepDraft draft(Step step) {
        return StepDraft.of("test", step.tag(), step.tag(), step, Duration.ofSeconds(1));
    }

    private static VerifyDatacenter comparisonStep(String keyspace, boolean isRecheck) {
        return new VerifyDatacenter(NEW, OLD, List.of(keyspace), Optional.empty(), Optional.of(isRecheck));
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
