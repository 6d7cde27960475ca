package io.convoy.engine.cassandra.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.ReadFaults;
import io.convoy.common.base.FakeHosts;
import io.convoy.common.base.StepId;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.CassandraStep.CheckSeeds;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepDraft;
import io.convoy.migration.provision.NamedNodeClusters;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.PortProbe.PortState;
import io.convoy.migration.provision.RetirementScenario;
import io.convoy.migration.provision.files.OrderDocument;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NewNodeOrderCheckTest {

    private static final Cluster CLUSTER = NamedNodeClusters.cassandra();
    private static final PlannedNode NODE = RetirementScenario.node("new-1", "new-1.test");

    private final FakeHosts hosts =
            new FakeHosts().define("new-1.test", "127.0.2.1").define("seed.test", "127.0.1.1");
    private final NewNodeOrderCheck check =
            new NewNodeOrderCheck(new RingMembershipTest.World(ReadFaults.none(), "127.0.2.1", PortState.OPEN), hosts);

    @ParameterizedTest
    @ValueSource(strings = {"", "127.0.1.1,new-2.test", "127.0.1.1, 127.0.2.1:7000", "127.0.1.1,${node.address}"})
    void seedsThatIncludeANewNodeOrNoOldOneBlockThePlan(String seeds) {
        assertThat(check.checkPlan(CLUSTER, plan(order(seeds))))
                .singleElement()
                .extracting(Finding::severity)
                .isEqualTo(Finding.Severity.BLOCKER);
    }

    @Test
    void aStoredPlanWithNewSeedsOrdersOnlyTheOldOnes() {
        ProvisionNodes step = order("127.0.1.1,new-1.test,new-2.test:7000");

        NodeOrder order = NodeOrder.of(CLUSTER, step, NODE);

        assertThat(order.settings()).containsEntry("seeds", "127.0.1.1");
        assertThat(OrderDocument.of(order).files().get("cassandra.yaml")).contains("seeds: \"127.0.1.1\"");
        assertThat(checkBeforeOrder(step)).isEmpty();
        assertThat(checkBeforeOrder(order("new-1.test"))).containsInstanceOf(Outcome.Blocked.class);
    }

    @Test
    void noNodeIsOrderedWhenASeedHasComeToResolveToANewNode() {
        ProvisionNodes step = order("seed.test");
        assertThat(check.checkPlan(CLUSTER, plan(step))).isEmpty();

        hosts.define("seed.test", "127.0.2.1");

        assertThat(checkBeforeOrder(step)).containsInstanceOf(Outcome.Blocked.class);
    }

    @Test
    void aNameThatResolvesToAMemberThatTheInventoryLacksBlocksThePlanAndTheOrder() {
        ProvisionNodes step = order("127.0.1.1");
        hosts.define("new-1.test", "127.0.1.2");

        assertThat(check.checkPlan(CLUSTER, plan(step)))
                .singleElement()
                .asString()
                .contains("BLOCKER", "127.0.1.2");
        assertThat(checkBeforeOrder(step)).containsInstanceOf(Outcome.Blocked.class);
    }

    @Test
    void onlyTheFirstDecommissionWaitsForSeedsThatStay() {
        Step first = new DecommissionNode("127.0.1.1", "west", false);
        Step second = new DecommissionNode("127.0.1.2", "east", false);
        ChangePlan plan = plan(order("127.0.1.1"), first, second, new CheckSeeds());

        assertThat(IntStream.range(0, 4).filter(index -> awaitsSeeds(forward(plan, index))))
                .containsExactly(1);
        assertThat(awaitsSeeds(forward(plan(first), 0))).as("on Kubernetes").isFalse();
    }

    private static boolean awaitsSeeds(Position position) {
        return TestChecks.listRowsAt(position).anyMatch(row -> row.type() == StayingSeedsPrecondition.class);
    }

    private Optional<Outcome> checkBeforeOrder(ProvisionNodes step) {
        return check.check(
                forward(plan(step), 0),
                new StepContext(
                        StepDriver.RUN,
                        new StepId("provision"),
                        RunState.Direction.FORWARD,
                        CLUSTER,
                        1,
                        Instant.EPOCH,
                        Instant.EPOCH,
                        Optional.empty(),
                        JsonNotes.empty()));
    }

    private static Position forward(ChangePlan plan, int index) {
        return new Position(plan, index, RunState.Direction.FORWARD);
    }

    private static ProvisionNodes order(String seeds) {
        return new ProvisionNodes("new", "cassandra", "5.0.9", List.of(NODE), Map.of("seeds", seeds));
    }

    private static ChangePlan plan(Step... steps) {
        List<StepDraft> drafts = IntStream.range(0, steps.length)
                .mapToObj(index -> StepDraft.of("phase", "step-" + index, "Step", steps[index], Duration.ofMinutes(1))
                        .notUndone("No undo."))
                .toList();
        return new ChangePlan(
                "lab",
                CLUSTER.name(),
                "cassandra-add-datacenter",
                "",
                List.of(),
                List.of(),
                StepDraft.assignIds(drafts));
    }
}
