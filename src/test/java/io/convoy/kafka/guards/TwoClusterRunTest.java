package io.convoy.kafka.guards;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.base.ClusterName;
import io.convoy.execution.run.RunRig;
import io.convoy.execution.store.JsonNotes;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.TwoClusterStep;
import io.convoy.plan.model.Undo;
import java.util.List;
import org.junit.jupiter.api.Test;

class TwoClusterRunTest {

    @Test
    void theDestinationOfAPlanFromBeforeNotesIsNeverTakenForUnused() {
        ChangePlan old = RunRig.plan(
                new ClusterName("ledger"),
                List.of(RunRig.step("topics", new TwoClusterStep.MakeTopics("old", "new"), Undo.none("None."))));

        assertThat(TwoClusterRun.mayDestinationHoldData(old, JsonNotes.empty())).isTrue();
    }
}
