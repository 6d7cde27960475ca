package io.convoy.engine.cassandra.planning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.common.base.Refusal;
import io.convoy.engine.cassandra.model.ReplicationModel;
import io.convoy.engine.cassandra.model.RingMember;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.document.PlanSerializer;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.CassandraStep.FreezeSchema;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.PlannedStep;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A cluster of two datacenters comes to two new ones with one plan. */
class SeveralDatacentersPlanTest {

    private static final TargetDatacenter FIRST = TestClusters.target("dc_new", 2, 3, Optional.of("dc_old"));
    private static final TargetDatacenter SECOND = TestClusters.target("dc_new2", 4, 2, Optional.of("dc_old2"));

    private final Topology ring = ring();
    private final ChangePlan plan = plan(FIRST, SECOND);

    private static Topology ring() {
        List<RingMember> members = Stream.concat(
                        TestClusters.members("dc_old", 1, 3).stream(), TestClusters.members("dc_old2", 3, 2).stream())
                .toList();
        return TestClusters.ring(
                members,
                List.of(
                        TestClusters.keyspace("system_auth", TestClusters.perDatacenter("dc_old", 3, "dc_old2", 2)),
                        TestClusters.keyspace("shop", TestClusters.perDatacenter("dc_old", 3, "dc_old2", 2)),
                        TestClusters.keyspace("here", TestClusters.perDatacenter("dc_old", 2)),
                        TestClusters.keyspace("there", TestClusters.perDatacenter("dc_old2", 1))));
    }

    private ChangePlan plan(TargetDatacenter... targets) {
        return new AddDatacenterPlanBuilder(TestClusters.POLICY)
                .buildPlan("acme", TestClusters.inTwoDatacenters(List.of(targets)), Optional.of(ring));
    }

    @Test
    void bothDatacentersEndAtTheirTargetsWithTheirOriginalReplication() {
        ReplicationModel model = ReplicationModel.of(ring);

        plan.steps().forEach(step -> model.applyStep(step.apply()));

        assertThat(model.nodeCounts).isEqualTo(Map.of("dc_new", 3, "dc_new2", 2));
        assertThat(model.keyspaces)
                .isEqualTo(Map.of(
                        "system_auth", TestClusters.perDatacenter("dc_new", 3, "dc_new2", 2),
                        "shop", TestClusters.perDatacenter("dc_new", 3, "dc_new2", 2),
                        "here", TestClusters.perDatacenter("dc_new", 2),
                        "there", TestClusters.perDatacenter("dc_new2", 1)));
    }

    @Test
    void aRollbackFromAnyStepBeforeThePointOfNoReturnRestoresTheOriginalState() {
        int last = plan.steps().indexOf(plan.step(plan.pointOfNoReturn().orElseThrow()));

        for (int reached = 0; reached <= last; reached++) {
            ReplicationModel model = ReplicationModel.of(ring);
            List<PlannedStep> taken = new ArrayList<>(plan.steps().subList(0, reached));
            taken.forEach(step -> model.applyStep(step.apply()));
            Collections.reverse(taken);
            taken.forEach(step -> step.undo().step().ifPresent(model::applyStep));

            assertThat(model.keyspaces)
                    .as("after " + reached + " steps")
                    .isEqualTo(ReplicationModel.of(ring).keyspaces);
            assertThat(model.nodeCounts).isEqualTo(ReplicationModel.of(ring).nodeCounts);
        }
    }

    @Test
    void datacentersJoinAndAreRebuiltTogetherAndLeaveAfterOnePointOfNoReturn() {
        List<String> words = plan.steps().stream().map(step -> step.id().word()).toList();

        assertThat(words)
                .containsSubsequence(
                        "provision-dc_new",
                        "provision-dc_new2",
                        "repair-system_auth",
                        "replicate-there",
                        "rebuild-dc_new",
                        "verify-dc_new",
                        "verify-dc_new2",
                        "prove-no-clients-dc_old",
                        "prove-no-clients-dc_old2",
                        "point-of-no-return",
                        "retire-dc_old",
                        "retire-dc_old2",
                        "forget-rebuild-dc_new2")
                .doesNotHaveDuplicates();
        assertThat(plan.steps())
                .filteredOn(step -> step.apply() instanceof PointOfNoReturn)
                .hasSize(1);
        assertThat(plan.summary()).contains("dc_old and dc_old2 leave").doesNotContain("stays as it is");
    }

    @Test
    void onlyDatacentersWithDifferentSourcesShareTheirRebuild() {
        ChangePlan stored = PlanSerializer.fromYaml(PlanSerializer.toYaml(plan));

        assertThat(listRebuilds(stored))
                .containsExactly(List.of("dc_new from dc_old: [here, shop]", "dc_new2 from dc_old2: [shop, there]"));
        assertThat(listRebuilds(plan(FIRST, TestClusters.target("dc_new2", 4, 2, Optional.empty()))))
                .containsExactly(
                        List.of("dc_new from dc_old: [here, shop]"), List.of("dc_new2 from dc_old: [here, shop]"));
    }

    private static List<List<String>> listRebuilds(ChangePlan plan) {
        return new Position(plan, 0, RunState.Direction.FORWARD)
                .allSteps(CassandraStep.RebuildDatacenter.class)
                .map(step -> step.split()
                        .map(copy -> copy.datacenter() + " from " + copy.source() + ": " + copy.keyspaces())
                        .toList())
                .toList();
    }

    @Test
    void theFreezeCoversEveryExistingDatacenter() {
        assertThat(plan.steps().stream()
                        .map(PlannedStep::apply)
                        .filter(FreezeSchema.class::isInstance)
                        .map(step -> ((FreezeSchema) step).datacenters()))
                .hasSize(1)
                .containsOnly(List.of("dc_new", "dc_new2", "dc_old", "dc_old2"));
    }

    @Test
    void clusterWideFindingsAppearOnce() {
        assertThat(plan.findings()).extracting(Finding::message).doesNotHaveDuplicates();
        assertThat(plan.isBlocked()).isFalse();
    }

    @Test
    void anAdditionalDatacenterMayJoinAlongsideTheReplacements() {
        ChangePlan beside = plan(FIRST, TestClusters.target("dc_new2", 4, 2, Optional.empty()));
        ReplicationModel model = ReplicationModel.of(ring);

        beside.steps().forEach(step -> model.applyStep(step.apply()));

        assertThat(model.nodeCounts.keySet()).containsExactly("dc_new", "dc_new2", "dc_old2");
        assertThat(model.keyspaces.get("shop"))
                .isEqualTo(TestClusters.perDatacenter("dc_new", 3, "dc_new2", 2, "dc_old2", 2));
    }

    @Test
    void twoDatacentersCannotReplaceTheSameOne() {
        assertThatThrownBy(() -> plan(FIRST, TestClusters.target("dc_new2", 4, 2, Optional.of("dc_old"))))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("two datacenters of its target replace dc_old");
    }
}
