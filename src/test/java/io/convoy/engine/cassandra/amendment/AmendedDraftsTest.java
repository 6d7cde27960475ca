package io.convoy.engine.cassandra.amendment;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.cassandra.model.RingMember;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.planning.AddDatacenterPlanBuilder;
import io.convoy.engine.cassandra.preflight.PlanningPolicy;
import io.convoy.engine.cassandra.preflight.WorkRates;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.inventory.model.Environment;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.PlannedStep;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves a keyspace that holds all of a cluster's data: once as planned, and once through an amendment. */
class AmendedDraftsTest {

    private static final ByteSize NODE_SIZE = ByteSize.parse("1TiB");
    private static final PlanningPolicy SAMPLING = new PlanningPolicy(
            TestClusters.POLICY.superuser(),
            TestClusters.POLICY.password(),
            WorkRates.DEFAULT,
            Map.of(Environment.PRODUCTION, 10));

    private final AmendedRing planned = createRing("shop");
    private final AmendedRing amended = createRing("other");

    @BeforeEach
    void createTheKeyspaceDuringTheRun() {
        amended.runTo("check-consistency").alter("shop", Map.of("dc_old", 3));
        amended.run.amend();
    }

    /** Besides phases, texts and undo steps, only the days for growth and the mark of an amendment's comparison differ. */
    @ParameterizedTest
    @CsvSource({
        "freeze-schema, 0",
        "replicate-shop, 1",
        "rebuild-dc_new, 1",
        "release-schema, 1",
        "verify-dc_new, 1",
        "withdraw-shop, 1"
    })
    void anAmendedStepHasThePlannedParametersAndLimit(String name, int daysForGrowth) {
        PlannedStep expected = planned.run.findStep(name);
        PlannedStep actual = amended.run.position.plan().steps().stream()
                .filter(step -> step.id().word().matches(name + "(-2)?"))
                .reduce((earlier, later) -> later)
                .orElseThrow();

        assertThat(actual.apply())
                .usingRecursiveComparison()
                .ignoringFields("again")
                .isEqualTo(expected.apply());
        assertThat(actual.expected()).isEqualTo(expected.expected());
        assertThat(actual.limit()).isEqualTo(expected.limit().plusDays(daysForGrowth));
    }

    @ParameterizedTest
    @ValueSource(strings = {"catch-up-dc_new", "verify-again-dc_new"})
    void aLaterPassCoversAllOfTheAddedKeyspaceAndKeepsItsBudget(String name) {
        VerifyDatacenter pass = (VerifyDatacenter) amended.run.findStep(name).apply();

        assertThat(pass.keyspaces()).contains("other", "shop");
        assertThat(pass.percent()).isEmpty();
        assertThat(pass.passBudget()).contains(VerifyDatacenter.PASS_BUDGET);
    }

    private static AmendedRing createRing(String keyspace) {
        List<RingMember> members = TestClusters.members("dc_old", 1, 3).stream()
                .map(node -> new RingMember(
                        node.address(),
                        node.hostId(),
                        node.datacenter(),
                        node.rack(),
                        node.version(),
                        true,
                        "NORMAL",
                        16,
                        NODE_SIZE,
                        Optional.of(NODE_SIZE),
                        List.of(),
                        List.of()))
                .toList();
        Topology ring = TestClusters.ring(
                members, List.of(TestClusters.keyspace(keyspace, TestClusters.perDatacenter("dc_old", 3))));
        ChangePlan plan =
                new AddDatacenterPlanBuilder(SAMPLING).buildPlan("fleet", TestClusters.orders(), Optional.of(ring));
        return new AmendedRing(plan, TestClusters.orders(), SAMPLING, NODE_SIZE.bytes());
    }
}
