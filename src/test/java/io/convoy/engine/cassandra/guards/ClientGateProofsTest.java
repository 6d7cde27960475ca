package io.convoy.engine.cassandra.guards;

import static io.convoy.engine.cassandra.model.TestClusters.perDatacenter;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.baseline.Pass;
import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.guards.SimulatedCassandra.Node;
import io.convoy.engine.cassandra.guards.SimulatedCassandra.Write;
import io.convoy.engine.cassandra.model.SampleTopologyBuilder;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.planning.AddDatacenterPlanBuilder;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.engine.k8ssandra.planning.TestK8ssandraPlans;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.guard.ClientGates;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.GateBriefing;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.document.PlanSerializer;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.PlannedStep;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks the proofs at the gates of generated plans, on a {@link SimulatedCassandra} that has just been copied. */
class ClientGateProofsTest {

    private static final Topology WITH_TRANSACTIONS = SampleTopologyBuilder.healthy()
            .withRequestRates(Map.of("127.0.1.1", Map.of("CASWrite", 1L)))
            .build();

    private SimulatedCassandra ring;
    private RunNotes notes;
    private Position position;
    private String target;
    private Node oldNode;
    private Node newNode;
    private Instant now = Instant.parse("2026-03-02T08:00:00Z");

    @BeforeEach
    void reachTheCutover() {
        reach(buildPlan(TestClusters.ring()), "cutover", Direction.FORWARD);
    }

    @Test
    void theSharedLayoutLastsForOnePollAtMost() {
        StepContext context = createContext().withNewCache();
        GuardClusterAccess.ReplicaLayout shared = ring.getSharedLayout(context);

        assertThat(ring.getSharedLayout(context)).isSameAs(shared);
        assertThat(ring.getSharedLayout(context.withNewCache())).isNotSameAs(shared);
        ring.forgetSharedLayout(context);
        assertThat(ring.getSharedLayout(context)).isNotSameAs(shared);
    }

    @Test
    void anUnchangedClusterOpensTheGateAtOnce() {
        assertThat(poll()).isEmpty();
    }

    @Test
    void aLateKeyspaceClosesTheGateUntilItIsReplicatedAndFilled() {
        for (ChangePlan plan : List.of(position.plan(), TestK8ssandraPlans.plan(TestClusters.ring()))) {
            reach(plan, "cutover", Direction.FORWARD);
            ring.keyspaces.put("late", perDatacenter("dc_old", 3));
            ring.write("late", oldNode);
            assertThat(listObjections()).containsExactly("keyspace:late");

            ring.keyspaces.put("late", perDatacenter("dc_old", 3, target, 3));
            assertThatAPassOpensTheGate("the copy of late");
        }
    }

    @Test
    void aKeyspaceThatWasAlteredBeforeTheGateGetsAPassToo() {
        ring.keyspaces.put("late", perDatacenter("dc_old", 3, target, 3));
        ring.write("late", oldNode);

        assertThatAPassOpensTheGate("may be incomplete");
    }

    @Test
    void aKeyspaceThatLeavesTheOldDatacenterUnfilledKeepsTheGateClosed() {
        ring.keyspaces.put("late", perDatacenter("dc_old", 3));
        poll();
        ring.keyspaces.put("late", perDatacenter(target, 3));
        assertThat(listObjections()).containsExactly("keyspace:late");

        Waiver.save(notes, new Waiver(StepObjection.waivable("keyspace", "late", ""), "a cache", "ann", now));
        assertThat(poll()).isEmpty();
    }

    @Test
    void aPlannedKeyspaceWhoseNewReplicasWereRemovedGetsAPass() {
        ring.keyspaces.put("shop", perDatacenter("dc_old", 3));
        ring.write("shop", oldNode);
        assertThat(listObjections()).containsExactly("keyspace:shop");

        ring.keyspaces.put("shop", perDatacenter("dc_old", 3, target, 3));
        assertThatAPassOpensTheGate("may be incomplete");
    }

    @Test
    void aDroppedHintClosesTheGateUntilAPassHasEnded() {
        assertThat(poll()).isEmpty();
        newNode.isUp = false;
        assertThat(listObjections()).containsExactly("proof:availability");

        ring.write("shop", oldNode);
        oldNode.abandonedHints.put(newNode.peer.address(), 1L);
        newNode.isUp = true;
        assertThatAPassOpensTheGate("hints were dropped");
    }

    @Test
    void noApplicationReturnsToAnOldDatacenterThatIsDownOrLacksWrites() {
        MissedWritesProof proof = new MissedWritesProof(ring);
        StepContext context = createContext();
        assertThat(poll()).isEmpty();
        assertThat(proof.findReturnObstacle(position, context)).isEmpty();

        oldNode.isUp = false;
        assertThat(listObjections()).containsExactly("proof:missed-writes");
        ring.write("shop", newNode);
        oldNode.isUp = true;
        SimulatedCassandra.Write missed = ring.writes.get(ring.writes.size() - 1);
        missed.hintedFor.add("dc_old");
        missed.isHintListed = true;
        assertThat(proof.findReturnObstacle(position, context)).asString().contains("Writes for dc_old");

        missed.hintedFor.clear();
        newNode.abandonedHints.put(oldNode.peer.address(), 1L);
        assertThat(proof.findReturnObstacle(position, context)).asString().contains("Hints were dropped");
    }

    @Test
    void aSmallClusterGetsAPassAfterARestartThatMayHaveLostHints() {
        assertThat(poll()).isEmpty();
        ring.write("shop", oldNode);
        oldNode.restart();

        assertThatAPassOpensTheGate("a node of dc_old was restarted");
    }

    @Test
    void aLargeClusterGetsAPassAfterTheLossOfAnOldNode() {
        ring.bytesPerNode = 100L << 30;
        ring.write("shop", oldNode);
        assertThat(poll()).isEmpty();
        ring.nodes.remove(oldNode);

        assertThatAPassOpensTheGate("lost or replaced");
    }

    @Test
    void aRunOfAnEarlierReleaseGetsAPass() {
        notes = JsonNotes.empty();
        ring.write("shop", oldNode);

        assertThatAPassOpensTheGate("has no record");
    }

    @Test
    void aRollingRestartKeepsALargeClustersGateOpen() {
        makeTheClusterLarge();
        for (Node node : ring.nodes) {
            // The node has delivered the hints of its previous process.
            node.hintsDelivered = 5;
            assertThat(poll()).isEmpty();
            node.restart();
            for (int minute = 0; minute < 6; minute++) {
                assertThat(poll()).isEmpty();
            }
        }
    }

    @Test
    void aRestartDoesNotHideTheHintsThatAnotherNodeHasDropped() {
        oldNode.abandonedHints.put(newNode.peer.address(), 9L);
        TestPasses.pollUntilAllowed(this::poll);

        oldNode.restart();
        Node peer = ring.listNodes("dc_old").get(1);
        ring.write("shop", peer);
        peer.abandonedHints.put(newNode.peer.address(), 1L);

        assertThatAPassOpensTheGate("hints were dropped");
    }

    @Test
    void theRestartOfAWholeDatacenterDuringEveryPassKeepsTheGateOfAnEarlierPlanClosed() {
        reach(
                PlanSerializer.fromYaml(PlanSerializer.toYaml(position.plan()).replaceAll(" *passBudget: .*\\n", "")),
                "cutover",
                Direction.FORWARD);
        makeTheClusterLarge();
        for (int restart = 0; restart < 20; restart++) {
            ring.write("shop", oldNode);
            ring.listNodes("dc_old").forEach(Node::restart);
            assertThat(poll()).isPresent();
        }

        assertThatAPassOpensTheGate("convoy waive orders proof:missed-writes");
    }

    @Test
    void withoutTimeForAnotherPassTheQuestionNamesWhatHasHappened() {
        makeTheClusterLarge();
        ring.listNodes("dc_old").forEach(Node::restart);

        assertThat(poll()).isEmpty();
        assertThat(GateBriefing.find(notes, createContext().step()))
                .asString()
                .contains("nodes of dc_old may have been down together");

        oldNode.abandonedHints.put(newNode.peer.address(), 1L);
        assertThatAPassOpensTheGate("after a counted loss");
        assertThat(GateBriefing.find(notes, createContext().step())).isEmpty();
    }

    @Test
    void aWaiverIsPossibleButNotSuggestedForWhatMayPassByItself() {
        Outcome failedRead = new Outcome.PollFailed("timeout");
        Outcome slowHints = new Outcome.Blocked(CassandraCode.HINTS_UNDELIVERED, "slow", Duration.ZERO);
        Outcome backlog = new Outcome.Blocked(KafkaCode.BACKLOG_TOO_LARGE, "behind", Duration.ZERO);

        assertThat(List.of(readRequest(failedRead, 1), readRequest(slowHints, 2), readRequest(backlog, 2)))
                .allSatisfy(request -> {
                    assertThat(request.instructions()).isNotEmpty().noneMatch(line -> line.contains("convoy waive"));
                    assertThat(request.listObjections())
                            .extracting(StepObjection::name)
                            .containsExactly("proof:data");
                });
        assertThat(readRequest(failedRead, 2).instructions()).last().asString().contains("convoy waive");
    }

    @Test
    void anOldNodeThatIsDownHidesItsHints() {
        oldNode.isUp = false;

        assertThat(listObjections()).containsExactly("proof:missed-writes");
    }

    @Test
    void aBacklogClosesTheGateButASteadyFlowOfHintsDoesNot() {
        writeHint().isHintListed = true;
        oldNode.hintsWritten = 1_000;
        for (int minute = 0; minute < 5; minute++) {
            assertThat(pollAfterAMinuteOfHints(10, 110)).as("minute %d", minute).isPresent();
        }
        pollAfterAMinuteOfHints(10, 505);
        for (int minute = 0; minute < 20; minute++) {
            assertThat(pollAfterAMinuteOfHints(10, 10)).as("minute %d", minute).isEmpty();
        }
        for (int minute = 0; minute < 3; minute++) {
            pollAfterAMinuteOfHints(10, 0);
        }
        assertThat(pollAfterAMinuteOfHints(10, 0)).as("delivery has stopped").isPresent();
    }

    @Test
    void aFreshHintIsAwaitedAfterAnotherNodesRestartAndMissedIfItNeverArrives() {
        Node peer = ring.listNodes("dc_old").get(1);
        peer.hintsWritten = 1;
        peer.hintsDelivered = 1;
        assertThat(poll()).isEmpty();

        now = now.plus(Duration.ofMinutes(4));
        peer.restart();
        oldNode.hintsWritten++;

        assertThat(poll()).asString().contains("still wait as hints");
        assertThatAPassOpensTheGate("never delivered");
    }

    @Test
    void theHintsForADepartedNodeCostALargeClusterNoPass() {
        makeTheClusterLarge();
        removeWithHints(addNodeElsewhere(), 5);

        TestPasses.pollUntilAllowed(this::poll);
        assertThat(ring.pulls).isEmpty();
    }

    @Test
    void aHintThatVanishesWhileANodeIsReplacedIsNotWrittenOff() {
        writeHint().hintedFor.clear();
        removeWithHints(newNode, 5);
        ring.nodes.add(new Node("127.0.9.2", target));

        assertThatAPassOpensTheGate("lost or replaced", "never delivered");
    }

    @Test
    void theHintsThatADepartedNodeHadReceivedExcuseNoEarlierLoss() {
        Node departing = addNodeElsewhere();

        writeHint().hintedFor.clear();
        pollAfterAMinuteOfHints(100, 100);
        removeWithHints(departing, 5);

        assertThatAPassOpensTheGate("never delivered");
    }

    @Test
    void aHintThatVanishesLeadsToAPass() {
        writeHint().hintedFor.clear();

        assertThatAPassOpensTheGate("never delivered");
    }

    @Test
    void clientsAreNotStoppedForAMoveThatCannotStart() {
        reach(buildPlan(WITH_TRANSACTIONS), "stop-clients", Direction.FORWARD);
        ring.keyspaces.put("late", perDatacenter("dc_old", 3));

        assertThat(listObjections()).containsExactly("keyspace:late");
    }

    @Test
    void stoppedClientsStartDespiteARestartOrOneDownNode() {
        reach(buildPlan(WITH_TRANSACTIONS), "start-clients", Direction.FORWARD);
        oldNode.restart();
        newNode.isUp = false;

        assertThat(poll()).isEmpty();
    }

    @Test
    void aRollbackNeedsOnlyTheOldDatacenterAndItsKeyspacesOnceMissedWritesAreAccepted() {
        reach(position.plan(), "cutover", Direction.BACK);
        Waiver.save(notes, new Waiver(StepObjection.waivable("proof", "missed-writes", ""), "urgent", "ann", now));
        ring.keyspaces.put("late", perDatacenter("dc_old", 3, target, 3));
        ring.listNodes(target).forEach(node -> node.isUp = false);
        oldNode.isUp = false;
        assertThat(poll()).isEmpty();

        ring.keyspaces.put("newest", perDatacenter(target, 3));
        assertThat(listObjections()).containsExactly("keyspace:newest");

        ring.listNodes("dc_old").get(1).isUp = false;
        assertThat(listObjections()).containsExactly("proof:availability");
    }

    @Test
    void runningClientsDoNotReturnToAKeyspaceThatLacksItsQuorum() {
        reach(position.plan(), "cutover", Direction.BACK);
        ring.keyspaces.put("shop", perDatacenter("dc_old", 2, target, 2));
        oldNode.isUp = false;
        assertThat(listObjections()).containsExactly("proof:availability");

        oldNode.isUp = true;
        assertThat(poll()).isEmpty();
    }

    @Test
    void clientsLeaveADeadDatacenterAsSoonAsTheMissedWritesAreAccepted() {
        assertThat(poll()).isEmpty();
        position = new Position(position.plan(), position.step(), Direction.BACK);
        ring.write("shop", newNode);
        ring.listNodes(target).forEach(node -> node.isUp = false);

        assertThat(listObjections()).containsExactly("proof:missed-writes");
        assertThat(poll()).asString().contains("convoy waive orders proof:missed-writes");

        Waiver.save(
                notes, new Waiver(StepObjections.listIn(poll().orElseThrow()).get(0), "urgent", "ann", now));
        assertThat(poll()).isEmpty();
    }

    @Test
    void aProofThatWasWaivedForTheCutoverStillProtectsTheRollback() {
        assertThat(poll()).isEmpty();
        oldNode.isUp = false;
        StepObjection missedWrites = StepObjections.listIn(poll().orElseThrow()).get(0);
        Waiver.save(notes, new Waiver(missedWrites, "urgent", "ann", now).beforeRollback());
        assertThat(poll()).isEmpty();

        position = new Position(position.plan(), position.step(), Direction.BACK);
        ring.write("shop", newNode);
        ring.listNodes(target).forEach(node -> node.isUp = false);

        assertThat(listObjections()).containsExactly("proof:missed-writes");
    }

    private static ChangePlan buildPlan(Topology topology) {
        return new AddDatacenterPlanBuilder(TestClusters.POLICY)
                .buildPlan("fleet", TestClusters.orders(), Optional.of(topology));
    }

    private void reach(ChangePlan plan, String gate, Direction direction) {
        position = new Position(
                plan,
                plan.steps().stream().map(step -> step.id().word()).toList().indexOf(gate),
                direction);
        VerifyDatacenter comparison = ClientCutover.find(position).orElseThrow().comparison();
        target = comparison.datacenter();
        notes = JsonNotes.empty();
        ring = new SimulatedCassandra();
        for (int number = 1; number <= 3; number++) {
            ring.nodes.add(new Node("127.0.1." + number, "dc_old"));
            ring.nodes.add(new Node("127.0.2." + number, target));
        }
        oldNode = ring.nodes.get(0);
        newNode = ring.nodes.get(1);
        comparison.keyspaces().forEach(name -> ring.keyspaces.put(name, perDatacenter("dc_old", 3, target, 3)));
        ring.beginLossLog(notes, now);
    }

    private void makeTheClusterLarge() {
        assertThat(poll()).isEmpty();
        TestPasses.recordEnded(
                new WriteFlow("dc_old", target),
                ring.keyspaces.keySet(),
                Pass.Reason.FIRST,
                Duration.ofDays(3),
                createContext());
    }

    private Node addNodeElsewhere() {
        Node node = new Node("127.0.9.1", "analytics");
        ring.nodes.add(node);
        assertThat(poll()).isEmpty();
        return node;
    }

    private void removeWithHints(Node node, long hints) {
        oldNode.hintsWritten += hints;

        ring.nodes.remove(node);
    }

    private Write writeHint() {
        Write write = ring.write("shop", oldNode);
        write.hintedFor.add(target);
        oldNode.hintsWritten++;
        return write;
    }

    private Optional<Outcome> pollAfterAMinuteOfHints(int written, int delivered) {
        oldNode.hintsWritten += written;
        oldNode.hintsDelivered += delivered;
        return poll();
    }

    /** Returns the gate's request after a proof has had this result in so many polls. */
    private OperatorRequest readRequest(Outcome result, int polls) {
        ClientGates gates = new ClientGates(TestChecks.of(new ClientGateProof() {
            @Override
            public String name() {
                return "data";
            }

            @Override
            public Optional<Outcome> check(ClientGate gate, Position at, StepContext context) {
                return Optional.of(result);
            }
        }));
        StepContext context = createContext();
        Attempt attempt = Attempt.begin(StepDriver.STEP, Direction.FORWARD, 1, 0, now);
        for (int poll = 0; poll < polls; poll++) {
            Outcome.NeedsOperator closed = (Outcome.NeedsOperator)
                    gates.check(position, context, attempt).orElseThrow();
            attempt = attempt.withProgress(closed.progress().withRequest(closed.request()), now);
        }
        return attempt.progress().flatMap(Progress::request).orElseThrow();
    }

    private List<String> listObjections() {
        return StepObjections.listIn(poll().orElseThrow()).stream()
                .map(StepObjection::name)
                .toList();
    }

    private void assertThatAPassOpensTheGate(String... reasons) {
        assertThat(TestPasses.pollUntilAllowed(this::poll)).asString().contains(reasons);
        assertThat(ring.writes).allMatch(write -> write.holders.contains(target));
    }

    private StepContext createContext() {
        return new StepContext(
                StepDriver.RUN,
                position.plan().steps().get(position.step()).id(),
                position.direction(),
                TestClusters.orders(),
                1,
                now,
                now,
                Optional.empty(),
                notes);
    }

    /** Returns why the gate is closed a minute later, or empty if it is open. */
    private Optional<Outcome> poll() {
        now = now.plus(Duration.ofMinutes(1));
        PlannedStep gate = position.plan().steps().get(position.step());
        return new ClientGates(TestChecks.of(
                        new MissedWritesProof(ring), new KeyspaceCopyProof(ring), new AvailabilityProof(ring)))
                .check(position, createContext(), Attempt.begin(gate.id(), position.direction(), 1, 0, now));
    }
}
