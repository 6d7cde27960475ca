package io.convoy.migration.nodestatus;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.planning.AddDatacenterPlanBuilder;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.ChangePlan;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UnfilledDatacentersTest {

    @Test
    void newNodesLackDataFromTheFirstReplicatedKeyspaceToTheEndOfTheRebuild() {
        ChangePlan plan = new AddDatacenterPlanBuilder(TestClusters.POLICY)
                .buildPlan("lab", TestClusters.orders(), Optional.of(TestClusters.ring()));

        assertThat(plan.steps())
                .filteredOn(step -> UnfilledDatacenters.listUnfilled(
                                new Position(plan, plan.steps().indexOf(step), RunState.Direction.FORWARD))
                        .equals(List.of("dc_new")))
                .extracting(step -> step.id().word())
                .containsExactly(
                        "replicate-reaper_db",
                        "replicate-billing",
                        "replicate-shop",
                        "freeze-schema",
                        "rebuild-dc_new");
    }
}
