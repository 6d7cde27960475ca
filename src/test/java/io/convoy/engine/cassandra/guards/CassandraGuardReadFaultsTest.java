package io.convoy.engine.cassandra.guards;

import static io.convoy.engine.cassandra.connection.FakeRing.NEW;
import static io.convoy.engine.cassandra.connection.FakeRing.OLD;
import static io.convoy.engine.cassandra.model.TestClusters.perDatacenter;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.ReadFaults;
import io.convoy.engine.cassandra.baseline.HintLossSnapshot;
import io.convoy.engine.cassandra.baseline.LossLog;
import io.convoy.engine.cassandra.baseline.NodeHintCounts;
import io.convoy.engine.cassandra.baseline.Pass;
import io.convoy.engine.cassandra.baseline.RepairBaseline;
import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.connection.FakeCassandraConnections;
import io.convoy.engine.cassandra.connection.FakeRing;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.guard.CoversGuards;
import io.convoy.migration.execution.guard.GuardedStep;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import io.convoy.migration.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepDraft;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Injects faults into the CQL and JMX reads of all Cassandra guards together, as a run checks them. Each test starts
 * from a state in which the step is allowed, and adds one danger.
 */
@Tag("slow")
class CassandraGuardReadFaultsTest {

    private static final Cluster CLUSTER = TestClusters.orders();

    private static final ChangePlan PLAN = new ChangePlan(
            "lab",
            CLUSTER.name(),
            "cassandra-add-datacenter",
            "",
            List.of(),
            List.of(),
            StepDraft.assignIds(List.of(
                    draft("convert", new SetReplication("shop", perDatacenter(OLD, 1))),
                    draft("repair", new RepairKeyspace("shop", List.of(OLD))),
                    draft("replicate", new SetReplication("shop", perDatacenter(OLD, 1, NEW, 1)))
                            .undoneBy(new SetReplication("shop", perDatacenter(OLD, 1)), ""),
                    draft(
                            "verify",
                            new VerifyDatacenter(NEW, OLD, List.of("shop"), Optional.empty(), Optional.empty())),
                    draft("commit", new PointOfNoReturn("")),
                    draft("withdraw", new SetReplication("shop", perDatacenter(NEW, 1))),
                    draft("decommission", new DecommissionNode("127.0.1.1", OLD, true)))));

    @AutoClose
    private final FakeCassandraConnections connections = new FakeCassandraConnections(CLUSTER);

    private boolean hasLastPassEnded = true;
    private int polls = 2;

    @Test
    @CoversGuards(DatacenterUseGuard.class)
    void noNodeLeavesWhileAKeyspaceHasReplicasInItsDatacenter() {
        assertGuarded(
                "decommission",
                ring -> ring.keyspaces.put("shop", perDatacenter(NEW, 1)),
                ring -> ring.keyspaces.put("late", perDatacenter(OLD, 1)));
    }

    @Test
    @CoversGuards(ReplicationDriftGuard.class)
    void replicasThatThePlanDoesNotKnowAreNotRemoved() {
        assertGuarded("replicate", ring -> {}, ring -> ring.keyspaces.put("shop", perDatacenter(OLD, 5)));
    }

    @Test
    @CoversGuards(ConversionGuard.class)
    void aKeyspaceKeepsSimpleStrategyIfAHintWasLostSinceItsRepair() {
        assertGuarded(
                "convert", ring -> ring.keyspaces.put("shop", TestClusters.simpleReplication(2)), ring -> ring.oldNode
                        .lostHints++);
    }

    @Test
    void aKeyspaceKeepsSimpleStrategyIfEveryRepairLosesAHint() {
        ReadFaults.assertNeverAllowed(faults -> isAllowed(
                "convert",
                Direction.FORWARD,
                ring -> ring.keyspaces.put("shop", TestClusters.simpleReplication(2)),
                ring -> {
                    ring.repairStatus = List.of("COMPLETED");
                    ring.betweenPolls = () -> ring.oldNode.lostHints++;
                },
                faults));
    }

    @ParameterizedTest
    @ValueSource(strings = {"5.0.9", "4.0.18"})
    @CoversGuards(HintDeliveryGuard.class)
    void replicasStayWhileAHintIsPending(String version) {
        assertGuarded("withdraw", ring -> ring.version = version, ring -> ring.oldNode.pendingHints++);
    }

    @Test
    @CoversGuards(LastPassGuard.class)
    void replicasStayIfAHintWasLostSinceTheLastPass() {
        assertGuarded("withdraw", ring -> {}, ring -> ring.oldNode.lostHints++);
    }

    @Test
    void replicasStayIfANodeDropsHintsWithoutCountingThem() {
        assertGuarded("withdraw", ring -> {}, ring -> ring.oldNode.settings.put("max_hints_size_per_host", "1GiB"));
    }

    /** Updates of counters and views can be missed without a hint. */
    @Test
    void replicasStayIfAClientHasWrittenSinceTheLastPass() {
        assertGuarded("withdraw", ring -> {}, ring -> ring.oldNode.writes++);
    }

    @Test
    void replicasStayUntilTheLastPassHasEnded() {
        hasLastPassEnded = false;
        polls = 4;
        assertGuarded(
                "withdraw",
                ring -> ring.repairStatus = List.of("COMPLETED"),
                ring -> ring.repairStatus = List.of("IN_PROGRESS"));
    }

    @Test
    void aRollbackKeepsTheNewReplicasIfAHintWasLost() {
        assertThat(isAllowed("replicate", Direction.BACK, ring -> {}, ring -> {}, ReadFaults.none()))
                .isTrue();
        ReadFaults.assertNeverAllowed(faults -> isAllowed(
                "replicate",
                Direction.BACK,
                ring -> {},
                ring -> {
                    ring.newNode.writes++;
                    ring.newNode.lostHints++;
                },
                faults));
    }

    private void assertGuarded(String step, Consumer<FakeRing> safeState, Consumer<FakeRing> danger) {
        assertThat(isAllowed(step, Direction.FORWARD, safeState, ring -> {}, ReadFaults.none()))
                .as("allowed without the danger")
                .isTrue();
        ReadFaults.assertNeverAllowed(faults -> isAllowed(step, Direction.FORWARD, safeState, danger, faults));
    }

    /** Stores the results of a repair and the last pass in the safe state, adds the danger, and polls the guards. */
    private boolean isAllowed(
            String stepName,
            Direction direction,
            Consumer<FakeRing> safeState,
            Consumer<FakeRing> danger,
            ReadFaults faults) {
        FakeRing ring = new FakeRing();
        ring.keyspaces.put("shop", perDatacenter(OLD, 1, NEW, 1));
        safeState.accept(ring);
        GuardedStep step = new GuardedStep(PLAN, CLUSTER, stepName, direction, Duration.ofSeconds(20));
        saveBaselines(ring, step.nextContext());
        danger.accept(ring);
        // A node that lists no peers hides the other datacenter, so Convoy asks the one that stays.
        FakeRing.Node asked = direction == Direction.FORWARD ? ring.newNode : ring.oldNode;
        connections.reconnect(ring, asked, faults);
        GuardClusterAccess access = TestPasses.createLiveAccess(connections);
        for (int poll = 0; poll < polls; poll++) {
            ring.betweenPolls.run();
            if (step.isAllowedWithin(
                    1,
                    List.of(
                            new ConversionGuard(access),
                            new DatacenterUseGuard(access),
                            new HintDeliveryGuard(access),
                            new LastPassGuard(access),
                            new ReplicationDriftGuard(access)))) {
                return true;
            }
        }
        return false;
    }

    private void saveBaselines(FakeRing ring, StepContext context) {
        connections.reconnect(ring, ring.oldNode, ReadFaults.none());
        HintLossSnapshot snapshot = NodeHintCounts.takeSnapshot(
                connections.forCluster(CLUSTER),
                List.of(ring.oldNode.address, ring.newNode.address),
                context.now(),
                connections.executor());
        RepairBaseline.recordStart(context.notes(), "shop", snapshot);
        RepairBaseline.recordCompletion(context.notes(), "shop");
        LossLog.begin(context.notes(), snapshot, Ring.of(connections.forCluster(CLUSTER)));
        if (hasLastPassEnded) {
            TestPasses.recordEnded(
                    new WriteFlow(OLD, NEW), List.of("shop"), Pass.Reason.CLIENTS_LEFT, Duration.ofMinutes(1), context);
        }
    }

    private static StepDraft draft(String name, Step step) {
        return StepDraft.of("test", name, name, step, Duration.ofSeconds(1));
    }
}
