package io.convoy.engine.cassandra.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.SamplePlans;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.Undo;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class CassandraLatencyProbeTest {

    @Test
    void aNewDatacenterCountsOnlyAfterItsFirstComparison() {
        Step comparison = new CassandraStep.VerifyDatacenter("new", "old", List.of("shop"));
        ChangePlan plan = SamplePlans.of(
                SamplePlans.step("010-verify", comparison, Undo.none("It only reads.")),
                SamplePlans.step("020-verify-again", comparison, Undo.none("It only reads.")));

        assertThat(CassandraLatencyProbe.listUnverifiedDatacenters(new Position(plan, 0, RunState.Direction.FORWARD)))
                .containsExactly("new");
        assertThat(CassandraLatencyProbe.listUnverifiedDatacenters(new Position(plan, 1, RunState.Direction.FORWARD)))
                .isEmpty();
    }

    @Test
    void onlyFailuresBetweenTwoSamplesCount() {
        FailureRates rates = new FailureRates();

        assertThat(rates.update("node", 500, Instant.EPOCH))
                .as("before the run")
                .isEmpty();
        assertThat(rates.update("node", 500, Instant.ofEpochSecond(60))).hasValue(0);
        assertThat(rates.update("node", 620, Instant.ofEpochSecond(120))).hasValue(2);
        assertThat(rates.update("node", 7, Instant.ofEpochSecond(180)))
                .as("after a restart")
                .isEmpty();
        assertThat(rates.update("node", 9, Instant.ofEpochSecond(9_000)))
                .as("in a later run")
                .isEmpty();
    }
}
