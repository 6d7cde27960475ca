package io.convoy.reporting.notification.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.RunId;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.condition.RunConditions;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.RunReport;
import io.convoy.migration.plan.model.SamplePlans;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WarningAlertTest {

    private final Run working = new Run(
                    RunId.random(),
                    new ClusterName("orders"),
                    "all",
                    1,
                    Digest.of("plan"),
                    new RunState.Running(0),
                    1,
                    Instant.EPOCH,
                    Instant.EPOCH,
                    Actor.CONVOY)
            .withConditions(
                    RunConditions.Source.WATCHERS,
                    List.of(CassandraCode.REPAIRS_PAUSED_TOO_LONG.toCondition("Rows can return")),
                    Instant.EPOCH);

    @Test
    void aWarningAtAGateOrInAPauseGetsAnAlertOfItsOwn() {
        Run asking = working.withConditions(
                RunConditions.Source.STEP, List.of(RunCode.ANSWER_AWAITED.toCondition("Ready?")), Instant.EPOCH);
        Run paused = working.advanceTo(new RunState.Running(0).paused("Later"), Instant.EPOCH);

        assertThat(List.of(asking, paused))
                .allSatisfy(
                        run -> assertThat(findAlert(run).orElseThrow().reason()).contains("Rows can return"));
    }

    @Test
    void theWarningOfAWorkingStepIsLeftToItsRequest() {
        assertThat(findAlert(working)).isEmpty();
    }

    private static Optional<RunWait> findAlert(Run run) {
        return RunWait.findWarning(
                run,
                () -> List.of(new RunReport.StepReport(
                        SamplePlans.gate("010-gate", "Ready?"), RunReport.StepStatus.UNDER_WAY, List.of())));
    }
}
