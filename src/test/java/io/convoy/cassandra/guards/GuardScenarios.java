package io.convoy.cassandra.guards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.convoy.base.StepId;
import io.convoy.cassandra.link.StorageService;
import io.convoy.cassandra.link.UnreachableException;
import io.convoy.cassandra.marks.HeldMarks;
import io.convoy.cassandra.marks.ComparisonBaselines;
import io.convoy.cassandra.marks.NodeHintCounts;
import io.convoy.cassandra.model.Cql;
import io.convoy.cassandra.preflight.MoveRig;
import io.convoy.cassandra.ring.SchemaReader;
import io.convoy.cassandra.verify.RepairKeyspaceHandler;
import io.convoy.cassandra.verify.VerifyDatacenterHandler;
import io.convoy.execution.guard.DeletionGuard;
import io.convoy.execution.guard.DeletionGuards;
import io.convoy.execution.guard.StepObjections;
import io.convoy.execution.notes.StepObjection;
import io.convoy.execution.notes.Waiver;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.RunState.Direction;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepDriver;
import io.convoy.execution.run.StepHandler;
import io.convoy.lab.cassandraclients.TestJmx;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.plan.model.CassandraStep.DecommissionNode;
import io.convoy.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.plan.model.CassandraStep.SetReplication;
import io.convoy.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.plan.model.Replication;
import io.convoy.plan.model.Step;
import io.convoy.plan.model.StepDraft;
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
    private static final Replication BOTH = Replication.perDatacenter(Map.of(OLD, 1, NEW, 1));
    private static final String REPLICATED = " WITH replication = " + Cql.formatReplication(BOTH);

    private final MoveRig rig;
    private final LabCluster source;
    private final String oldNode;
    private final String newNode;
    private final StepHandler<SetReplication, ?> alter;
    private final FastClock clock = new FastClock();
    private final StepDriver driver;
    private final VerifyDatacenterHandler comparisons;
    private final DeletionGuard[] guards;

    public GuardScenarios(MoveRig rig, LabCluster source, LabCluster target, StepHandler<SetReplication, ?> alter) {
        ComparisonBaselines marks = new HeldMarks();
        this.rig = rig;
        this.source = source;
        this.oldNode = source.addresses().get(0);
        this.newNode = target.addresses().get(0);
        this.alter = alter;
        this.driver = new StepDriver(
                rig.cluster(),
                new StepDriver.Patience(Duration.ofMinutes(3), Duration.ofMillis(300)),
                UnreachableException.class::isInstance);
        this.comparisons = new VerifyDatacenterHandler(rig.links(), marks);
        GuardClusterAccess proofs = new LiveGuardClusterAccess(
                rig.links(), comparisons, new RepairKeyspaceHandler(rig.links()), run -> Integer.MAX_VALUE);
        this.guards = new DeletionGuard[] {
            new ConversionGuard(proofs),
            new DatacenterUseGuard(proofs),
            new HintDeliveryGuard(proofs),
            new ReplicaComparisonGuard(proofs, marks),
            new ReplicationDriftGuard(proofs)
        };
    }

    /**
     * Checks that a counter update missed after the comparison stops the withdrawal. The counter's table has COMPACT
     * STORAGE and no clustering column, so its hidden columns must not be selected.
     */
    public void missACounterUpdateAfterTheComparison() {
        change("CREATE KEYSPACE tallies" + REPLICATED);
        change("CREATE TABLE tallies.t (id int PRIMARY KEY, \"C0\" counter) WITH COMPACT STORAGE");
        write(oldNode, "UPDATE tallies.t SET \"C0\" = \"C0\" + 1 WHERE id = 1", ConsistencyLevel.ALL);
        assertThat(driver.complete(clock.drive(comparisons), comparison("tallies", false)))
                .anyMatch(line -> line.contains("1 rows of tallies are equal"));
        // Writing while the new datacenter is no replica imitates a dropped update: there is no hint, no counter change
        // and no restart.
        driver.complete(alter, new SetReplication("tallies", BOTH.withoutDatacenter(NEW)));
        write(oldNode, "UPDATE tallies.t SET \"C0\" = \"C0\" + 1 WHERE id = 1", ConsistencyLevel.ALL);
        driver.complete(alter, new SetReplication("tallies", BOTH));

        assertThat(driver.until(clock.drive(comparisons), comparison("tallies", true), GuardScenarios::hasStopped))
                .isInstanceOfSatisfying(Outcome.Failed.class, failed -> assertThat(failed.reason())
                        .contains("1 row of tallies.t"));
        Position withdrawal = new Position(plan("tallies"), 3, Direction.FORWARD);
        assertThat(listNames(poll(withdrawal, GuardScenarios::hasStopped))).containsExactly("keyspace:tallies@dc_old");
        assertThat(readReplication("tallies")).isEqualTo(BOTH);

        Waiver.save(
                driver.notes(),
                new Waiver(StepObjection.waivable("table", "tallies.t", ""), "estimates", "test", Instant.now()));
        poll(withdrawal, Outcome.Done.class::isInstance);
        assertThat(readReplication("tallies")).isEqualTo(BOTH.withoutDatacenter(OLD));
        assertThat(driver.notes().listMeasurements().toString()).contains("Table tallies.t is waived");
    }

    public void createAKeyspaceThatNoStepMoves() {
        change("CREATE KEYSPACE sudden WITH replication = " + Cql.formatReplication(BOTH.withoutDatacenter(NEW)));
        for (int index : List.of(2, 4)) {
            Position position = new Position(plan("busy"), index, Direction.FORWARD);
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

            assertThat(listNames(outcome)).contains("keyspace:sudden@dc_old");
            assertThat(listNames(outcome).contains("keyspace:busy@dc_old"))
                    .as("a keyspace that a later step moves")
                    .isEqualTo(index == 4);
        }
        // An older plan may still name a datacenter that no longer exists.
        driver.complete(alter, new SetReplication("sudden", BOTH.withReplicas("analytics", 1)));
        assertThat(readReplication("sudden")).isEqualTo(BOTH);
    }

    /**
     * Checks that no row is lost when an unrepaired keyspace leaves SimpleStrategy. Each row is on one of its two
     * replicas, and the new strategy keeps the same node for all rows.
     */
    public void leaveSimpleStrategyWithoutARepair() {
        change("CREATE KEYSPACE legacy WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
        change("CREATE TABLE legacy.t (id int PRIMARY KEY)");
        IntStream.range(0, 50)
                .forEach(id -> write(oldNode, "INSERT INTO legacy.t (id) VALUES (" + id + ")", ConsistencyLevel.ALL));
        driver.complete(
                alter,
                new SetReplication("legacy", new Replication(Replication.SIMPLE, Map.of("replication_factor", 2))));
        assertThat(rig.ownIds("legacy.t", oldNode)).hasSizeLessThan(50);
        ChangePlan plan = plan(
                draft(new SetReplication("legacy", BOTH.withoutDatacenter(NEW))),
                draft(new RepairKeyspace("legacy", List.of(OLD, NEW))));

        poll(new Position(plan, 0, Direction.FORWARD), Outcome.Done.class::isInstance);

        assertThat(rig.ids("legacy.t", oldNode, ConsistencyLevel.ALL)).hasSize(50);
    }

    /**
     * Checks that an undelivered hint stops the rollback. No node is restarted and no hint is counted as lost, but
     * Cassandra does not list the hint.
     */
    public void pauseTheDeliveryOfAHint() {
        createComparedKeyspace("carts");
        Position undo = new Position(plan("carts"), 0, Direction.BACK);
        invoke(newNode, "hints:type=HintsService", "pauseDispatch");
        invoke(oldNode, "db:type=StorageService", "stopGossiping");
        awaitOldNode(false);
        write(newNode, "INSERT INTO carts.t (id) VALUES (1)", ConsistencyLevel.LOCAL_QUORUM);
        invoke(oldNode, "db:type=StorageService", "startGossiping");
        awaitOldNode(true);

        try {
            assertThat(poll(undo, GuardScenarios::hasStopped).toString())
                    .contains("keyspace:carts@dc_new", "1 row of carts.t");
        } finally {
            invoke(newNode, "hints:type=HintsService", "resumeDispatch");
        }

        poll(undo, Outcome.Done.class::isInstance);
        assertThat(rig.ids("carts.t", oldNode, ConsistencyLevel.LOCAL_QUORUM)).containsExactly(1);
        await("a delivered hint is counted")
                .atMost(Duration.ofMinutes(1))
                .until(() -> NodeHintCounts.takeSnapshot(
                                        rig.link(),
                                        List.of(newNode),
                                        Instant.now(),
                                        rig.links().executor())
                                .undelivered()
                                .orElseThrow()
                                .getOrDefault(NEW, 1L)
                        <= 0);
    }

    private void awaitOldNode(boolean isUp) {
        await().atMost(Duration.ofMinutes(3))
                .until(() -> rig.link().storageService(newNode).liveNodes().contains(oldNode) == isUp);
    }

    private void createComparedKeyspace(String keyspace) {
        change("CREATE KEYSPACE " + keyspace + REPLICATED);
        change("CREATE TABLE " + keyspace + ".t (id int PRIMARY KEY)");
        driver.complete(clock.drive(comparisons), comparison(keyspace, false));
    }

    /**
     * Checks that a rollback waits for a repair. The old node is down while a client writes to the new one, which
     * stores no hint.
     */
    public void rollBackAfterTheOldNodeMissedWrites() {
        createComparedKeyspace("shop");
        Position undo = new Position(plan("shop"), 0, Direction.BACK);
        source.nodes().get(0).stop();
        awaitOldNode(false);
        TestJmx.set(newNode, "StorageProxy", "HintedHandoffEnabled", false);
        write(newNode, "INSERT INTO shop.t (id) VALUES (2)", ConsistencyLevel.LOCAL_QUORUM);
        TestJmx.set(newNode, "StorageProxy", "HintedHandoffEnabled", true);

        assertThat(listNames(poll(undo, GuardScenarios::hasStopped))).containsExactly("keyspace:shop@dc_new");
        assertThat(listNames(poll(new Position(undo.plan(), 3, Direction.FORWARD), GuardScenarios::hasStopped)))
                .containsExactly("node:" + oldNode);
        assertThat(driver.until(alter, new SetReplication("shop", BOTH.withoutDatacenter(OLD)), GuardScenarios::hasStopped)
                        .toString())
                .as("a node that was shut down cleanly")
                .contains("Start " + oldNode, "nodetool removenode");

        source.startNode(source.nodes().get(0));
        awaitOldNode(true);
        assertThat(listNames(poll(undo, outcome -> outcome.toString().contains("1 row of shop.t"))))
                .containsExactly("keyspace:shop@dc_new");
        assertThat(readReplication("shop")).isEqualTo(BOTH);

        driver.complete(new RepairKeyspaceHandler(rig.links()), new RepairKeyspace("shop", List.of(OLD, NEW)));
        poll(undo, Outcome.Done.class::isInstance);
        assertThat(readReplication("shop")).isEqualTo(BOTH.withoutDatacenter(NEW));
        assertThat(rig.ids("shop.t", oldNode, ConsistencyLevel.LOCAL_QUORUM)).containsExactly(2);
    }

    public void withdrawAnUnchangedKeyspace() {
        createComparedKeyspace("calm");

        poll(new Position(plan("calm"), 3, Direction.FORWARD), Outcome.Done.class::isInstance);

        assertThat(driver.notes().listMeasurements().toString())
                .contains("still holds by the marks", "Hints on dc_old")
                .doesNotContain("Compared again");
    }

    private Outcome poll(Position position, Predicate<Outcome> until) {
        List<Step> steps = position.currentSteps();
        return driver.until(
                clock.drive(StepDriver.guarded(alter, position, guards)),
                (SetReplication) steps.get(steps.size() - 1),
                until);
    }

    private ChangePlan plan(String keyspace) {
        return plan(
                draft(new SetReplication(keyspace, BOTH)).undoneBy(new SetReplication(keyspace, BOTH.withoutDatacenter(NEW)), ""),
                draft(comparison(keyspace, false)),
                draft(new PointOfNoReturn("")),
                draft(new SetReplication(keyspace, BOTH.withoutDatacenter(OLD))),
                draft(new DecommissionNode(oldNode, OLD, true)));
    }

    private ChangePlan plan(StepDraft... steps) {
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

    private static VerifyDatacenter comparison(String keyspace, boolean again) {
        return new VerifyDatacenter(NEW, OLD, List.of(keyspace), Optional.empty(), Optional.of(again));
    }

    private static boolean hasStopped(Outcome outcome) {
        return !(outcome instanceof Outcome.Waiting);
    }

    private static List<String> listNames(Outcome outcome) {
        assertThat(outcome).isInstanceOf(Outcome.NeedsOperator.class);
        return StepObjections.listIn(outcome).stream().map(StepObjection::name).toList();
    }

    private Replication readReplication(String keyspace) {
        return SchemaReader.readReplication(rig.link().connectToAnyNode(), keyspace).orElseThrow();
    }

    private void change(String statement) {
        rig.link().cqlNode(oldNode).executeSchemaChange(statement);
        await().atMost(Duration.ofMinutes(3)).until(() -> rig.link()
                .storageService(oldNode)
                .schemaVersion()
                .equals(rig.link().storageService(newNode).schemaVersion()));
    }

    private void write(String coordinator, String statement, ConsistencyLevel level) {
        rig.link()
                .cqlNode(coordinator)
                .session()
                .execute(SimpleStatement.newInstance(statement)
                        .setConsistencyLevel(level)
                        .setTimeout(Duration.ofMinutes(1)));
    }

    private void invoke(String node, String bean, String operation) {
        rig.link()
                .jmxNode(node)
                .call(beans -> String.valueOf(beans.invoke(
                        StorageService.toObjectName("org.apache.cassandra." + bean), operation, new Object[0], new String[0])));
    }
}
