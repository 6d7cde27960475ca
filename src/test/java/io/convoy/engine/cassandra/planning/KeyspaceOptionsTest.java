package io.convoy.engine.cassandra.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.inventory.model.CassandraCluster;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.MigrationTarget.KeyspaceOptions;
import io.convoy.inventory.model.TargetBuilder;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KeyspaceOptionsTest {

    @Test
    void keyspacesThatComeFirstAreComparedBeforeTheOthersGetNewReplicas() {
        ChangePlan plan = plan(new KeyspaceOptions("shop", Optional.empty(), Optional.empty(), true));

        assertThat(applied(plan, VerifyDatacenter.class))
                .extracting(VerifyDatacenter::keyspaces)
                .containsExactly(
                        List.of("system_auth", "shop"),
                        List.of("reaper_db", "billing"),
                        List.of("system_auth", "reaper_db", "billing", "shop"),
                        List.of("system_auth", "reaper_db", "billing", "shop"));
        assertThat(plan.steps())
                .extracting(step -> step.id().value().substring(4))
                .containsSubsequence("replicate-shop", "rebuild-dc_new", "verify-dc_new", "replicate-billing");
    }

    @Test
    void aKeyspaceGetsItsConfiguredReplicationAndComparisonLevel() {
        ChangePlan plan = plan(new KeyspaceOptions("billing", Optional.of(3), Optional.of(10), false));

        assertThat(applied(plan, SetReplication.class))
                .contains(new SetReplication("billing", TestClusters.perDatacenter("dc_old", 2, "dc_new", 3)));
        assertThat(applied(plan, VerifyDatacenter.class))
                .extracting(VerifyDatacenter::percent)
                .containsExactly(Optional.of(Map.of("billing", 10)), Optional.empty(), Optional.empty());
    }

    @Test
    void anUnknownKeyspaceBlocksThePlan() {
        assertThat(plan(new KeyspaceOptions("shopp", Optional.empty(), Optional.empty(), true))
                        .isBlocked())
                .isTrue();
    }

    private static <S extends Step> List<S> applied(ChangePlan plan, Class<S> type) {
        return plan.steps().stream()
                .map(PlannedStep::apply)
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    private static ChangePlan plan(KeyspaceOptions options) {
        CassandraCluster orders = TestClusters.orders();
        MigrationTarget wished = new TargetBuilder(orders.target().orElseThrow())
                .keyspaces(List.of(options))
                .build();
        return new AddDatacenterPlanBuilder(TestClusters.POLICY)
                .buildPlan(
                        "acme",
                        new CassandraCluster(
                                orders.profile(), orders.datacenters(), orders.access(), Optional.of(wished)),
                        Optional.of(TestClusters.ring()));
    }
}
