package io.convoy.web.console.runs;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.RunId;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.condition.RunConditions;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.RunReport;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.SamplePlans;
import io.convoy.migration.plan.model.Undo;
import io.convoy.program.scheduling.state.RunStatus;
import io.convoy.program.scheduling.today.ActionItem;
import io.convoy.program.scheduling.today.RunItems;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RunQuestionTest {

    private static final OperatorRequest REQUEST =
            OperatorRequest.ofConfirmation("Edit the seed lists", "Are the seed lists edited?", List.of());
    private static final Run RUN = new Run(
            RunId.random(),
            new ClusterName("orders"),
            "all",
            1,
            Digest.of("plan"),
            new RunState.Running(0),
            1,
            Instant.EPOCH,
            Instant.EPOCH,
            Actor.CONVOY);

    @Test
    void todayHasTheStepsOwnTitleAndEachWarningBesideIt() {
        Run warned = RUN.withConditions(
                        RunConditions.Source.STEP,
                        List.of(CassandraCode.SEEDS_LEAVING.toCondition("No seed stays")),
                        Instant.EPOCH)
                .withConditions(
                        RunConditions.Source.WATCHERS,
                        List.of(CassandraCode.REPAIRS_PAUSED_TOO_LONG
                                .toCondition("9 days")
                                .withTitle("Resume the repairs")),
                        Instant.EPOCH);
        RunStatus status = new RunStatus(
                warned,
                Optional.empty(),
                false,
                Optional.of(REQUEST),
                Optional.empty(),
                Optional.empty(),
                "No seed stays");

        assertThat(RunItems.list(status, JsonNotes.empty()))
                .extracting(ActionItem::action)
                .containsExactly("Edit the seed lists of orders", "Resume the repairs of orders");
    }

    @Test
    void thePageAsksTheStepsOwnQuestionUntilItIsAnswered() {
        assertThat(findHeading(Optional.empty())).contains("Are the seed lists edited?");
        assertThat(findHeading(Optional.of(Instant.ofEpochSecond(1)))).isEmpty();
    }

    private static Optional<String> findHeading(Optional<Instant> answeredAt) {

        PlannedStep step =
                SamplePlans.step("010-work", new CassandraStep.DeliverHints("old"), Undo.none("It only waits."));
        Attempt attempt = Attempt.begin(step.id(), RunState.Direction.FORWARD, 1, 0, Instant.EPOCH)
                .withProgress(Progress.unmeasured("No seed stays").withRequest(REQUEST), Instant.EPOCH);
        RunReport report = RunReport.of(RUN, SamplePlans.of(step), List.of(attempt), id -> answeredAt);
        return Optional.ofNullable(
                        RunPageView.of(report, RunStatus.withoutStep(RUN), "", Optional.empty(), Instant.EPOCH)
                                .question())
                .map(RunPageView.GateQuestion::heading);
    }
}
