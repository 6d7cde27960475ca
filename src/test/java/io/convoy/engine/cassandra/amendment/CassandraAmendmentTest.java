package io.convoy.engine.cassandra.amendment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.common.base.Digest;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.planning.AddDatacenterPlanBuilder;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.NodeRoute;
import io.convoy.migration.execution.replan.AmendedRun;
import io.convoy.migration.execution.replan.AmendmentDraft;
import io.convoy.migration.execution.replan.Proposal;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RollbackPolicy;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.CassandraStep.CheckUnusedKeyspaces;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.plan.model.Replication;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes a model cluster at the steps of the sample plans, and runs each amended plan to its end or back. */
@Tag("slow")
class CassandraAmendmentTest {

    private static final ChangePlan PLAN = AmendedRun.readSamplePlan("demo/orders.yaml");
    private static final Cluster ENTRY = AmendedRun.readSampleEntry("demo.yaml", yaml -> yaml);
    private static final List<String> REVERSIBLE = List.of(
            "check-empty-dc_new",
            "freeze-schema",
            "rebuild-dc_new",
            "verify-dc_new",
            "cutover",
            "verify-again-dc_new",
            "point-of-no-return");

    private static AmendedRing runTo(String step) {
        return new AmendedRing(PLAN, ENTRY).runTo(step);
    }

    static Stream<String> reversibleSteps() {
        return REVERSIBLE.stream();
    }

    static Stream<String> steps() {
        return Stream.concat(Stream.of("preflight", "withdraw-archive", "decommission-127.1.1.1"), REVERSIBLE.stream());
    }

    @Test
    void reaperRunsOnlyWhileThePointOfNoReturnWaitsAndIsPausedForALateCopy() {
        Access access = new Access(
                List.of(new Endpoint("127.0.1.1", 9042)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                NodeRoute.DIRECT,
                Optional.empty(),
                Optional.of(new Access.Reaper("http://127.0.0.1:8080", Optional.empty())));
        Cluster entry = TestClusters.orders(
                List.of(TestClusters.target(3, Optional.of("dc_old"))), Map.of(), Optional.of(access));
        AmendedRing ring = new AmendedRing(
                        new AddDatacenterPlanBuilder(TestClusters.POLICY)
                                .buildPlan("lab", entry, Optional.of(TestClusters.ring())),
                        entry)
                .runTo("point-of-no-return");
        ring.alter("late", Map.of("dc_old", 2));

        ring.run.amend();

        assertThat(ring.run.listNames())
                .containsSequence(
                        "verify-again-dc_new", "resume-repairs-early", "pause-repairs-again", "check-unused-dc_new")
                .containsSequence(
                        "verify-dc_new", "resume-repairs-early-2", "point-of-no-return", "pause-repairs-again");
        assertThat(ring.run.findStep("resume-repairs-early").undo().step()).contains(new CassandraStep.PauseRepairs());
    }

    @ParameterizedTest
    @MethodSource("steps")
    void aNewKeyspaceAndAReplacedOldNodeMoveWithTheRest(String step) {
        AmendedRing ring = runTo(step);
        ring.alter("late", Map.of("dc_old", 2));
        ring.replaceNode("127.1.1.2", "127.1.1.9");
        ring.run.amend();
        ring.finish();

        assertThat(ring.keyspaces).containsEntry("late", Replication.perDatacenter(Map.of("dc_new", 2)));
        assertThat(ring.run.listNames())
                .containsSubsequence("check-unused-dc_new", "replicate-late", "rebuild-dc_new", "withdraw-late");
        assertThat(ring.deletedAddresses).contains("127.1.1.1", "127.1.1.9", "127.1.1.3");
    }

    @Test
    void theClientsOfAKeyspaceAreCheckedAlthoughItHasItsNewReplicas() {
        AmendedRing ring = runTo("verify-again-dc_new");
        ring.alter("late", Map.of("dc_old", 3, "dc_new", 3));
        ring.run.amend();

        assertThat(ring.run.listNames()).containsSubsequence("cutover", "check-unused-dc_new", "rebuild-dc_new");
    }

    @ParameterizedTest
    @MethodSource("reversibleSteps")
    void anAmendedRunRollsBackToTheChangedCluster(String step) {
        AmendedRing ring = runTo(step);
        ring.alter("late", Map.of("dc_old", 3));
        ring.keyspaces.compute("orders", (name, old) -> old.withReplicas("dc_old", 2));
        ring.replaceNode("127.1.2.1", "127.1.2.9");
        ring.run.amend();
        ring.runTo("point-of-no-return").run.startRollback();
        ring.finish();

        assertThat(ring.keyspaces)
                .containsEntry("late", Replication.perDatacenter(Map.of("dc_old", 3)))
                .containsEntry("orders", Replication.perDatacenter(Map.of("dc_old", 2)));
        assertThat(ring.deletedAddresses).containsExactly("127.1.2.9", "127.1.2.2", "127.1.2.3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"verify-dc_new", "replicate-orders", "join-dc_new"})
    void aRollbackTakesAKeyspaceThatWasCreatedInBothDatacenters(String step) {
        AmendedRing ring = runTo("cutover");
        ring.run.startRollback();
        ring.runTo(step).alter("late", Map.of("dc_old", 3, "dc_new", 3));
        ring.run.amend();
        ring.finish();

        assertThat(ring.keyspaces).containsEntry("late", Replication.perDatacenter(Map.of("dc_old", 3)));
    }

    @ParameterizedTest
    @MethodSource("reversibleSteps")
    void aKeyspaceIsDroppedAndCreatedAgain(String step) {
        AmendedRing ring = runTo(step);
        ring.drop("orders");
        ring.run.amend();
        assertThat(ring.run.listNames()).doesNotContain("withdraw-orders");
        ring.alter("orders", Map.of("dc_old", 2));
        ring.run.amend();
        ring.finish();

        assertThat(ring.keyspaces).containsEntry("orders", Replication.perDatacenter(Map.of("dc_new", 2)));
    }

    @ParameterizedTest
    @CsvSource({"rebuild-dc_new, 3", "check-consistency, 3", "cutover, 1", "withdraw-archive, 1"})
    void aRaisedFactorReachesTheNewDatacenterOnlyBeforeItsClientsDo(String step, int factor) {
        AmendedRing ring = runTo("preflight");
        ring.alter("orders", Map.of("dc_old", 1));
        ring.run.amend();
        ring.runTo(step).alter("orders", Map.of("dc_old", 3, "dc_new", 1));
        ring.run.amend();
        ring.finish();

        assertThat(ring.keyspaces).containsEntry("orders", Replication.perDatacenter(Map.of("dc_new", factor)));
    }

    @Test
    void theCopyContinuesWhileAnAmendmentWaitsWhichExpiresIfTheRunPassesIt() {
        AmendedRing ring = runTo("rebuild-dc_new");
        ring.alter("late", Map.of("dc_old", 3));
        ring.replaceNode("127.1.1.2", "127.1.1.9");
        AmendmentDraft draft = ring.run.draft(Optional.empty());
        Proposal proposal = Proposal.of(Digest.of("base"), draft);

        assertThat(proposal.heldSteps().get(0).word()).isEqualTo("check-consistency");
        assertThat(proposal.extraSeconds()).isPositive();
        ring.run.moveTo("check-consistency");
        assertThat(ring.run.draft(Optional.empty()).changes()).isEqualTo(proposal.changes());
        assertThat(proposal.findContinuation(ring.run.position, draft.amended().plan())
                        .flatMap(Position::findCurrentStep))
                .containsInstanceOf(CheckUnusedKeyspaces.class);
        ring.run.moveTo("cutover");
        assertThat(proposal.findContinuation(ring.run.position, draft.amended().plan()))
                .isEmpty();
    }

    @Test
    void aReplacementInheritsTheNameAndTheContactPointAndTheOldAddressIsNotWiped() {
        AmendedRing ring = runTo("cutover");
        ring.replaceNode("127.1.1.2", "127.1.1.9");
        ring.run.amend();
        ring.finish();

        assertThat(((RetireNodes) ring.run.findStep("retire-dc_old").apply()).nodes())
                .extracting(PlannedNode::name)
                .containsExactlyInAnyOrder("orders-1", "orders-2", "orders-3");
        assertThat(ring.run.entry.access().orElseThrow().contactPoints())
                .extracting(Endpoint::host)
                .containsExactlyInAnyOrderElementsOf(ring.deletedAddresses)
                .doesNotContain("127.1.1.2");
    }

    @Test
    void anAddedNewNodeIsCheckedAndRepairedBeforeTheGateAsksAgain() {
        AmendedRing ring = runTo("cutover");
        ring.addNode("127.1.2.4", "dc_new", "r1");
        ring.run.amend();

        assertThat(ring.run.listNames().stream().skip(ring.run.position.step()))
                .containsSubsequence("join-dc_new", "verify-settings-dc_new", "repair-orders", "cutover");
        ring.finish();
    }

    @Test
    void anImpossibleAmendmentChangesNothing() {
        AmendedRing ring = runTo("cutover");
        ring.keyspaces.put("simple", new Replication(Replication.SIMPLE, Map.of("replication_factor", 1)));
        ring.alter("orders", Map.of("dc_new", 3));
        ring.addNode("127.1.3.1", "third", "r1");
        AmendmentDraft draft = ring.run.draft(Optional.empty());

        assertThat(draft.refusals()).hasSize(3);
        assertThat(draft.amended().plan()).isEqualTo(PLAN);
        assertThatThrownBy(() -> ring.run.draft(edit("address: 127.1.2.1,", "address: 127.1.2.7,")))
                .hasMessageContaining("differ from the ring");
        assertThatThrownBy(() -> ring.run.draft(edit("name: dc_new", "name: dc_other")))
                .hasMessageContaining("target.datacenters.dc_other");
    }

    @Test
    void anAddressIsCorrectedBeforeItsNodeStarts() {
        AmendedRing ring = runTo("provision-dc_new");
        ring.run.amend(edit("address: 127.1.2.1,", "address: 127.1.2.7,"));

        assertThat(ring.run.findStep("provision-dc_new").toString())
                .contains("127.1.2.7")
                .doesNotContain("127.1.2.1");
        ring.finish();
    }

    private static Optional<Cluster> edit(String from, String to) {
        return Optional.of(AmendedRun.readSampleEntry("demo.yaml", yaml -> yaml.replace(from, to)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rebuild-dc_new", "cutover"})
    void theOperatorsResetOfSystemAuthIsRepairedBeforeAnyOtherStep(String step) {
        AmendedRing ring = new AmendedRing(
                        AmendedRun.readSamplePlan("k8ssandra/orders.yaml"),
                        AmendedRun.readSampleEntry("k8ssandra.yaml", yaml -> yaml))
                .runTo(step);
        Map<String, Replication> before = Map.copyOf(ring.keyspaces);
        Stream.of("system_auth", "system_traces").forEach(keyspace -> ring.alter(keyspace, Map.of("dc_old", 3)));
        ring.run.amend();

        assertThat(ring.run.listNames().stream().skip(ring.run.position.step()))
                .startsWith("restore-system_auth", "repair-system_auth", "restore-system_traces", step);
        assertThat(ring.runTo(step).keyspaces).isEqualTo(before);
        ring.alter("late", Map.of("dc_old", 3));
        ring.run.amend();
        ring.finish();
    }

    @ParameterizedTest
    @ValueSource(strings = {"rebuild-dc_new", "verify-dc_new2", "point-of-no-return", "shrink-system_auth"})
    void aNewKeyspaceMovesToEachOfTwoNewDatacenters(String step) {
        Cluster entry = TestClusters.inTwoDatacenters(List.of(
                TestClusters.target("dc_new", 2, 3, Optional.of("dc_old")),
                TestClusters.target("dc_new2", 4, 2, Optional.of("dc_old2"))));
        Topology topology = TestClusters.ring(
                Stream.concat(
                                TestClusters.members("dc_old", 1, 3).stream(),
                                TestClusters.members("dc_old2", 3, 2).stream())
                        .toList(),
                Stream.of("system_auth", "shop")
                        .map(name -> TestClusters.keyspace(name, TestClusters.perDatacenter("dc_old", 3, "dc_old2", 2)))
                        .toList());
        AmendedRing ring = new AmendedRing(
                        new AddDatacenterPlanBuilder(TestClusters.POLICY)
                                .buildPlan("acme", entry, Optional.of(topology)),
                        entry)
                .runTo(step);
        ring.alter("late", Map.of("dc_old", 2, "dc_old2", 1));
        ring.run.amend();
        ring.finish();

        assertThat(ring.keyspaces).containsEntry("late", Replication.perDatacenter(Map.of("dc_new", 2, "dc_new2", 1)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "shop"})
    void aPlanOfAnEarlierReleaseNeedsNoAmendmentUntilItsClusterChanges(String cluster) {
        Cluster entry = AmendedRun.readReleasedEntry(cluster);
        AmendedRing ring = new AmendedRing(AmendedRun.readReleasedPlan(cluster), entry).runTo("release-schema");
        ring.alter("late", Map.of(entry.datacenters().get(0).name(), 1));
        ring.run.amend();
        ring.finish();

        assertThat(ring.keyspaces)
                .containsEntry(
                        "late",
                        Replication.perDatacenter(
                                Map.of(entry.newDatacenters().get(0).name(), 1)));
    }

    @Test
    void aRollbackBeginsAtTheGateThatAnAmendmentHasInterrupted() {
        AmendedRing ring = runTo("cutover");
        Attempt asked =
                Attempt.begin(ring.run.findStep("cutover").id(), RunState.Direction.FORWARD, 1, 1, Instant.EPOCH);
        ring.alter("late", Map.of("dc_old", 3));
        ring.run.amend();
        ChangePlan plan = ring.run.position.plan();

        ring.run.position = new Position(
                plan,
                RollbackPolicy.startRollback(plan, new RunState.Running(ring.run.position.step()), List.of(asked))
                        .step(),
                RunState.Direction.BACK);

        assertThat(ring.run.currentName()).isEqualTo("cutover");
        ring.finish();
    }
}
