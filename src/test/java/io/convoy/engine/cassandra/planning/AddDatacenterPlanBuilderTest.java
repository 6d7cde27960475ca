package io.convoy.engine.cassandra.planning;

import static io.convoy.migration.plan.model.Fact.Weight.BINDING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.common.base.Refusal;
import io.convoy.common.base.StepId;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.ReplicationModel;
import io.convoy.engine.cassandra.model.RingMember;
import io.convoy.engine.cassandra.model.SampleTopologyBuilder;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.preflight.CassandraClusterMigration;
import io.convoy.engine.cassandra.ring.ClusterConfiguration;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.inventory.model.CassandraCluster;
import io.convoy.migration.plan.document.PlanMarkdown;
import io.convoy.migration.plan.document.PlanSerializer;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import io.convoy.migration.plan.model.CassandraStep.DeliverHints;
import io.convoy.migration.plan.model.CassandraStep.FreezeSchema;
import io.convoy.migration.plan.model.CassandraStep.JoinDatacenter;
import io.convoy.migration.plan.model.CassandraStep.ProveNoClients;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Fact;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Replication;
import io.convoy.migration.plan.model.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

public class AddDatacenterPlanBuilderTest {

    public static Stream<Topology> rings() {
        List<Keyspace> plain = TestClusters.keyspaces();
        List<Keyspace> settled = List.of(
                TestClusters.keyspace("system_auth", TestClusters.perDatacenter("dc_old", 3)),
                TestClusters.keyspace("shop", TestClusters.perDatacenter("dc_old", 5)));
        List<Keyspace> nothing = List.of(TestClusters.keyspace("system_auth", TestClusters.simpleReplication(1)));
        List<RingMember> twoDatacenters = new ArrayList<>(TestClusters.members("dc_old", 1, 3));
        twoDatacenters.addAll(TestClusters.members("dc_old2", 3, 2));
        List<Keyspace> inTwo = List.of(
                TestClusters.keyspace("system_auth", TestClusters.perDatacenter("dc_old", 3, "dc_old2", 2)),
                TestClusters.keyspace("shop", TestClusters.perDatacenter("dc_old", 3, "dc_old2", 2)),
                TestClusters.keyspace("local", TestClusters.perDatacenter("dc_old2", 2)));
        return Stream.of(
                TestClusters.ring(),
                TestClusters.ring(TestClusters.members("dc_old", 1, 3), settled),
                TestClusters.ring(TestClusters.members("dc_old", 1, 1), nothing),
                TestClusters.ring(TestClusters.members("dc_old", 1, 7), plain),
                SampleTopologyBuilder.healthy()
                        .withRequestRates(Map.of("127.0.1.1", Map.of("CASWrite", 1L)))
                        .build(),
                TestClusters.ring(twoDatacenters, inTwo));
    }

    @ParameterizedTest
    @MethodSource("rings")
    void theCompletePlanRemovesTheSourceAndKeepsTheReplicas(Topology ring) {
        ReplicationModel model = ReplicationModel.of(ring);

        plan(ring).steps().forEach(step -> model.applyStep(step.apply()));

        assertThat(model.nodeCounts).doesNotContainKey("dc_old").containsKey("dc_new");
        model.keyspaces.forEach((name, replication) -> {
            assertThat(replication.replicasIn("dc_old")).as(name).isZero();
            assertThat(replication.factors()).as(name).isNotEmpty();
        });
    }

    @ParameterizedTest
    @MethodSource("rings")
    void aRollbackFromAnyStepBeforeThePointOfNoReturnRestoresTheOriginalState(Topology ring) {
        ChangePlan plan = plan(ring);
        int last = plan.steps().indexOf(plan.step(plan.pointOfNoReturn().orElseThrow()));

        for (int reached = 0; reached <= last; reached++) {
            ReplicationModel model = ReplicationModel.of(ring);
            List<PlannedStep> taken = new ArrayList<>(plan.steps().subList(0, reached));
            taken.forEach(step -> model.applyStep(step.apply()));
            Collections.reverse(taken);
            taken.forEach(step -> step.undo().step().ifPresent(model::applyStep));

            Map<String, Replication> expected = new TreeMap<>(ReplicationModel.of(ring).keyspaces);
            taken.forEach(step -> expected.putAll(settledForGood(step)));
            assertThat(model.keyspaces).as("after " + reached + " steps").isEqualTo(expected);
            assertThat(model.nodeCounts).isEqualTo(ReplicationModel.of(ring).nodeCounts);
        }
    }

    /** A keyspace whose placement changed when it was settled stays settled: going back would lose rows. */
    private static Map<String, Replication> settledForGood(PlannedStep step) {
        boolean goesBack =
                step.undo().step().filter(undo -> !undo.equals(step.apply())).isPresent();
        return step.phase().equals("safety") && step.apply() instanceof SetReplication change && !goesBack
                ? Map.of(change.keyspace(), change.replication())
                : Map.of();
    }

    @ParameterizedTest
    @MethodSource("rings")
    void beforeThePointOfNoReturnNoStepRemovesAReplicaFromTheSource(Topology ring) {
        ReplicationModel model = ReplicationModel.of(ring);
        for (PlannedStep step : plan(ring).steps()) {
            if (step.apply() instanceof PointOfNoReturn) {
                return;
            }
            Map<String, Replication> before = new TreeMap<>(model.keyspaces);
            model.applyStep(step.apply());
            model.keyspaces.forEach((name, replication) -> {
                Replication was = before.getOrDefault(name, replication);
                if (was.isPerDatacenter()) {
                    assertThat(replication.replicasIn("dc_old"))
                            .as(name)
                            .isGreaterThanOrEqualTo(was.replicasIn("dc_old"));
                }
            });
        }
    }

    @ParameterizedTest
    @MethodSource("rings")
    void everyStepHasAReasonAndAnUndo(Topology ring) {
        for (PlannedStep step : plan(ring).steps()) {
            assertThat(step.why()).as(step.id().value()).isNotBlank().endsWith(".");
            assertThat(step.undo().why()).as(step.id().value()).isNotBlank().endsWith(".");
            assertThat(step.title()).isNotBlank().doesNotEndWith(".");
            assertThat(step.expected()).isPositive();
            assertThat(step.limit()).isGreaterThan(step.expected());
        }
    }

    @ParameterizedTest
    @MethodSource("rings")
    void idsAreUniqueAndInTheOrderOfTheSteps(Topology ring) {
        List<String> ids =
                plan(ring).steps().stream().map(step -> step.id().value()).toList();

        assertThat(ids).isSorted().doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @MethodSource("rings")
    void theSameRingSeenInAnotherOrderGivesTheSameBytes(Topology ring) {
        String expected = PlanSerializer.toYaml(plan(ring));
        for (int seed = 0; seed < 20; seed++) {
            assertThat(PlanSerializer.toYaml(plan(shuffled(ring, new Random(seed)))))
                    .isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @MethodSource("rings")
    void thePlanSurvivesSerialization(Topology ring) {
        ChangePlan plan = plan(ring);

        assertThat(PlanSerializer.fromYaml(PlanSerializer.toYaml(plan))).isEqualTo(plan);
    }

    @Test
    void anIdleClustersFactsAndPlanAreStableUnderSmallDataAndTableChanges() {
        Topology before = TestClusters.ring();
        List<RingMember> grown = before.members().stream()
                .map(member -> withLoad(member, member.load().bytes() + 1_000_000))
                .toList();
        List<Keyspace> busy = before.keyspaces().stream()
                .map(keyspace -> new Keyspace(
                        keyspace.name(),
                        keyspace.replication(),
                        List.of(
                                new Keyspace.Table("rows", 864_000, false, false),
                                new Keyspace.Table("scratch_17", 864_000, false, false))))
                .toList();

        assertThat(plan(TestClusters.ring(grown, busy))).isEqualTo(plan(before));
    }

    @Test
    void systemAuthComesFirstAndTheUsersKeyspacesLast() {
        List<String> replicated = plan(TestClusters.ring()).steps().stream()
                .filter(step -> step.phase().equals("replication"))
                .map(step -> step.id().value().substring(4))
                .toList();

        assertThat(replicated)
                .containsExactly(
                        "replicate-system_auth",
                        "repair-system_auth",
                        "verify-settings-dc_new",
                        "check-empty-dc_new",
                        "replicate-system_distributed",
                        "replicate-system_traces",
                        "replicate-reaper_db",
                        "replicate-billing",
                        "replicate-shop");
    }

    @Test
    void noNodeJoinsBeforeEveryKeyspaceCountsItsReplicasPerDatacenter() {
        ReplicationModel model = ReplicationModel.of(TestClusters.ring());
        for (PlannedStep step : plan(TestClusters.ring()).steps()) {
            if (step.apply() instanceof JoinDatacenter) {
                break;
            }
            model.applyStep(step.apply());
        }

        assertThat(model.keyspaces.values()).allMatch(Replication::isPerDatacenter);
    }

    @Test
    void whereNetworkTopologyPlacesRowsElsewhereTheKeyspaceIsRepairedAndStays() {
        ChangePlan plan = plan(TestClusters.ring(TestClusters.members("dc_old", 1, 7), TestClusters.keyspaces()));

        PlannedStep settle = ending(plan, "settle-system_distributed");
        assertThat(settle.undo().step()).isEmpty();
        assertThat(settle.undo().why()).contains("would move replicas to nodes that lack rows");
        assertThat(plan.steps())
                .containsSequence(
                        ending(plan, "repair-first-system_distributed"),
                        settle,
                        ending(plan, "settle-repair-system_distributed"));
        assertThat(ending(plan, "settle-system_auth").undo().step())
                .contains(ending(plan, "settle-system_auth").apply());
    }

    @Test
    void aDatacenterWithoutNodesInAKeyspaceBlocksThePlan() {
        Keyspace things = TestClusters.keyspace("things", TestClusters.perDatacenter("dc_old", 3, "analytics", 1));

        ChangePlan plan =
                plan(SampleTopologyBuilder.healthy().withKeyspaces(things).build());

        assertThat(plan.isBlocked()).isTrue();
        assertThat(plan.findings().get(0).message()).contains("analytics");
        assertThat(plan.findings().get(0).remedy()).contains("ALTER KEYSPACE").doesNotContain("analytics");
    }

    @Test
    void theFreezeReachesEveryDatacenterAndEndsAfterTheRebuild() {
        Topology ring = rings().reduce((one, other) -> other).orElseThrow();
        List<Class<?>> kinds = new ArrayList<>();
        plan(ring).steps().forEach(step -> kinds.add(step.apply().getClass()));

        FreezeSchema freeze = only(plan(ring), FreezeSchema.class);
        assertThat(freeze.datacenters()).containsExactly("dc_new", "dc_old", "dc_old2");
        assertThat(kinds.indexOf(FreezeSchema.class)).isLessThan(kinds.indexOf(RebuildDatacenter.class));
    }

    @Test
    void anotherDatacenterIsLeftAlone() {
        Topology ring = rings().reduce((one, other) -> other).orElseThrow();
        ReplicationModel model = ReplicationModel.of(ring);

        plan(ring).steps().forEach(step -> model.applyStep(step.apply()));

        assertThat(model.keyspaces.get("shop")).isEqualTo(TestClusters.perDatacenter("dc_new", 3, "dc_old2", 2));
        assertThat(model.keyspaces.get("local")).isEqualTo(TestClusters.perDatacenter("dc_old2", 2));
        assertThat(plan(ring).findings())
                .extracting(Finding::subject, Finding::message)
                .contains(org.assertj.core.groups.Tuple.tuple(
                        "keyspace local", "It has no replica in dc_old, so it gets none in dc_new."));
    }

    @Test
    void clientsThatUseLightweightTransactionsStopBeforeOneBeginsInTheNewDatacenterAndBeforeOneGoesBack() {
        ChangePlan plan = plan(SampleTopologyBuilder.healthy()
                .withRequestRates(Map.of("127.0.1.2", Map.of("CASWrite", 7L)))
                .build());

        List<PlannedStep> cutover = plan.steps().stream()
                .filter(step -> step.phase().equals("cutover"))
                .toList();
        assertThat(cutover)
                .extracting(step -> step.id().value().substring(4))
                .containsExactly(
                        "check-consistency",
                        "verify-before-stop-dc_new",
                        "stop-clients",
                        "prove-standstill-dc_old",
                        "finish-transactions",
                        "deliver-commits-dc_old",
                        "verify-standstill-dc_new",
                        "start-clients",
                        "prove-no-clients-dc_old",
                        "deliver-hints-dc_old",
                        "verify-again-dc_new");
        List<Step> undos = new ArrayList<>(
                cutover.stream().flatMap(step -> step.undo().step().stream()).toList());
        Collections.reverse(undos);
        assertThat(undos)
                .extracting(Step::tag)
                .containsExactly(
                        "verify-datacenter",
                        "gate",
                        "prove-no-clients",
                        "finish-transactions",
                        "deliver-hints",
                        "verify-datacenter",
                        "gate");
        assertThat(undos).contains(new ProveNoClients("dc_new", Duration.ofSeconds(10)), new DeliverHints("dc_new"));
        assertThat(cutover.get(2).why()).contains("The applications are down from here");
        assertThat(plan.facts()).contains(new Fact("clients.transactions", "lightweight transactions", BINDING));
    }

    @Test
    void clientRequestRatesDoNotChangeThePlan() {
        assertThat(plan(SampleTopologyBuilder.healthy()
                        .withRequestRates(Map.of("127.0.1.2", Map.of("CASWrite", 9L, "Read-ONE", 99L)))
                        .build()))
                .isEqualTo(plan(SampleTopologyBuilder.healthy()
                        .withRequestRates(Map.of("127.0.1.2", Map.of("CASWrite", 11L, "Read-ONE", 101L)))
                        .build()));
    }

    @Test
    void otherClientsMoveOneByOne() {
        assertThat(plan(TestClusters.ring()).steps())
                .filteredOn(step -> step.phase().equals("cutover"))
                .extracting(step -> step.id().value().substring(4))
                .startsWith(
                        "check-consistency",
                        "catch-up-dc_new",
                        "cutover",
                        "prove-no-clients-dc_old",
                        "deliver-hints-dc_old");
    }

    @Test
    void viewsAreRepairedOnceTheyAndTheirTablesAreCopied() {
        Keyspace shop = new Keyspace(
                "shop",
                TestClusters.perDatacenter("dc_old", 3),
                List.of(
                        new Keyspace.Table("orders", 864_000, false, false),
                        new Keyspace.Table("orders_by_day", 864_000, false, true)));

        List<String> steps = plan(
                        SampleTopologyBuilder.healthy().withKeyspaces(shop).build())
                .steps()
                .stream()
                .map(step -> step.id().value().substring(4))
                .toList();

        assertThat(steps).containsSubsequence("rebuild-dc_new", "repair-views-shop", "release-schema", "verify-dc_new");
    }

    @Test
    void theNewNodesAreConfiguredLikeTheOldOnes() {
        ProvisionNodes order = only(plan(TestClusters.ring()), ProvisionNodes.class);

        assertThat(order.settings())
                .containsExactlyInAnyOrderEntriesOf(Map.of(
                        "auto_bootstrap", "false",
                        "cluster_name", "orders",
                        "endpoint_snitch", "GossipingPropertyFileSnitch",
                        "num_tokens", "16",
                        "partitioner", "Murmur3Partitioner",
                        "seeds", "127.0.1.1,127.0.1.2,127.0.1.3"));
        assertThat(order.version()).isEqualTo("5.0.9");
    }

    @Test
    void closedJmxBlocksThePlanWithoutRulingOutEverySeed() {
        Map<String, String> failures = Map.of("127.0.1.1", "refused", "127.0.1.2", "refused", "127.0.1.3", "refused");
        SampleTopologyBuilder ring = SampleTopologyBuilder.healthy()
                .withConfiguration(new ClusterConfiguration(Map.of(), Map.of(), failures, Map.of(), Set.of(), false));
        failures.keySet()
                .forEach(address ->
                        ring.changeMember(address, member -> member.markDown().withMode("UNREACHABLE")));

        ChangePlan plan = plan(ring.build());

        assertThat(plan.isBlocked()).isTrue();
        assertThat(only(plan, ProvisionNodes.class).settings()).containsEntry("seeds", "127.0.1.1,127.0.1.2,127.0.1.3");
    }

    @Test
    void onlyTheLastNodeLeavesByForce() {
        List<Boolean> forces = plan(TestClusters.ring()).steps().stream()
                .map(PlannedStep::apply)
                .filter(DecommissionNode.class::isInstance)
                .map(step -> ((DecommissionNode) step).force())
                .toList();

        assertThat(forces).containsExactly(false, false, true);
    }

    @Test
    void aDatacenterThatReplacesNoneIsOnlyAdded() {
        CassandraCluster cluster = TestClusters.orders(TestClusters.target(3, Optional.empty()));

        ChangePlan plan = planner().buildPlan("acme", cluster, Optional.of(TestClusters.ring()));

        assertThat(plan.pointOfNoReturn()).isEmpty();
        assertThat(plan.steps()).noneMatch(step -> step.apply() instanceof DecommissionNode);
        assertThat(plan.summary()).contains("Nothing is removed");
    }

    @Test
    void withoutARingSnapshotThePlanIsABlockedSketch() {
        ChangePlan plan = planner().buildPlan("acme", TestClusters.orders(), Optional.empty());

        assertThat(plan.isBlocked()).isTrue();
        assertThat(plan.findings().get(0).message())
                .startsWith("Convoy could not observe it: none of its contact points answered");
        assertThat(plan.findings().get(0).remedy()).contains("contactPoints");
        assertThat(plan.steps()).extracting(step -> step.id().value()).contains("030-provision-dc_new");
        assertThat(plan.steps()).noneMatch(step -> step.apply() instanceof SetReplication);
        assertThat(PlanMarkdown.render(plan))
                .contains("A sketch from the inventory alone", "every range that it owns of all keyspaces from")
                .doesNotContain(" of ,", "[]");
    }

    @Test
    void aSketchStatesWhyTheClusterCouldNotBeRead() {
        ChangePlan plan = planner()
                .buildPlan(
                        "acme",
                        CassandraClusterMigration.ofUnobserved(
                                TestClusters.orders(), Optional.of("The secret env:ORDERS is not set")));

        assertThat(plan.findings().get(0).message())
                .startsWith("Convoy could not observe it: The secret env:ORDERS is not set.");
    }

    @Test
    void aClusterWithoutAccessSettingsIsReported() {
        CassandraCluster hidden =
                TestClusters.orders(List.of(TestClusters.target(3, Optional.of("dc_old"))), Map.of(), Optional.empty());

        ChangePlan plan = planner().buildPlan("acme", hidden, Optional.empty());

        assertThat(plan.findings().get(0).message()).contains("the inventory does not say how to reach it");
    }

    @Test
    void aTargetWithoutADatacenterIsRefused() {
        CassandraCluster cluster = TestClusters.orders(List.of(), Map.of(), Optional.empty());

        assertThatThrownBy(() -> planner().buildPlan("acme", cluster, Optional.empty()))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("its target names no datacenter");
    }

    @Test
    void aThousandNodesKeepTheirStepsInOrder() {
        Topology ring = TestClusters.ring(TestClusters.members("dc_old", 1, 250), TestClusters.keyspaces());
        List<String> ids =
                plan(ring).steps().stream().map(step -> step.id().value()).toList();

        assertThat(ids).isSorted().hasSizeGreaterThan(250);
        Set<String> words = new HashSet<>();
        ids.forEach(id -> words.add(id.substring(id.indexOf('-') + 1)));
        assertThat(words).hasSameSizeAs(ids);
    }

    private static AddDatacenterPlanBuilder planner() {
        return new AddDatacenterPlanBuilder(TestClusters.POLICY);
    }

    private static ChangePlan plan(Topology ring) {
        return planner().buildPlan("acme", TestClusters.orders(), Optional.of(ring));
    }

    private static PlannedStep ending(ChangePlan plan, String word) {
        StepId id = plan.steps().stream()
                .map(PlannedStep::id)
                .filter(each -> each.value().endsWith("0-" + word))
                .findFirst()
                .orElseThrow();
        return plan.step(id);
    }

    private static <S extends Step> S only(ChangePlan plan, Class<S> type) {
        return plan.steps().stream()
                .map(PlannedStep::apply)
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow();
    }

    private static Topology shuffled(Topology ring, Random random) {
        List<RingMember> members = new ArrayList<>(ring.members());
        Collections.shuffle(members, random);
        List<Keyspace> keyspaces = new ArrayList<>(ring.keyspaces());
        Collections.shuffle(keyspaces, random);
        List<String> superusers = new ArrayList<>(ring.superusers());
        Collections.shuffle(superusers, random);
        return new Topology(
                ring.clusterName(),
                ring.partitioner(),
                ring.snitch(),
                members,
                keyspaces,
                ring.schemaVersions(),
                superusers,
                ring.clients(),
                ring.clientUsage(),
                ring.sizeByKeyspace(),
                ring.streamLimit(),
                ring.streamsEntireSstables(),
                ring.configuration());
    }

    private static RingMember withLoad(RingMember member, long bytes) {
        return new RingMember(
                member.address(),
                member.hostId(),
                member.datacenter(),
                member.rack(),
                member.version(),
                member.isUp(),
                member.mode(),
                member.tokens(),
                new io.convoy.common.base.ByteSize(bytes),
                member.diskFree(),
                member.activities(),
                member.streamedKeyspaces());
    }
}
