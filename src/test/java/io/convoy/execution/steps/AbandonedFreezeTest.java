package io.convoy.execution.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.PostgresForTests;
import io.convoy.execution.engine.RunAbandonment;
import io.convoy.execution.notes.Leftover;
import io.convoy.execution.run.Run;
import io.convoy.execution.run.RunRig;
import io.convoy.plan.model.CassandraStep;
import io.convoy.plan.model.PlannedStep;
import io.convoy.plan.model.Undo;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.util.List;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class AbandonedFreezeTest {

    private final RunRig.Parts parts;
    private final RunAbandonment abandonment;
    private final RunsThatNeedAFreeze owner;

    AbandonedFreezeTest(RunRig.Parts parts, RunAbandonment abandonment, RunsThatNeedAFreeze owner) {
        this.parts = parts;
        this.abandonment = abandonment;
        this.owner = owner;
    }

    /** Only the rig knows this run's plan, so for the server it cannot be read. */
    @Test
    void aRunWithoutAReadablePlanIsAbandonedAndGivesUpItsFreeze() {
        PlannedStep freeze = RunRig.step("freeze", new CassandraStep.FreezeSchema(List.of("old")), Undo.none("None."));
        RunRig rig = parts.begin(cluster -> RunRig.plan(cluster, List.of(freeze)));
        rig.scripts.script("freeze-schema", RunRig.waits());
        rig.advance();
        assertThat(owner.stillNeeds(rig.run)).isTrue();

        Run abandoned = abandonment.abandon(rig.run, "given up", RunRig.ANN);
        rig.advance();

        assertThat(owner.stillNeeds(rig.run)).isFalse();
        assertThat(rig.scripts.calls()).hasSize(1);
        assertThat(abandonment.listLeftovers(abandoned))
                .extracting(Leftover::step)
                .contains("freeze");
        rig.end();
    }
}
