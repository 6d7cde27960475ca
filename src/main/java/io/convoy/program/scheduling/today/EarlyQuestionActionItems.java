package io.convoy.program.scheduling.today;

import io.convoy.common.base.Reason;
import io.convoy.migration.execution.gates.EarlyQuestion;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.program.scheduling.state.FleetStatus;
import io.convoy.program.scheduling.state.RunStatus;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;

/** Lists the points of no return that can be answered while their runs still work. */
@Singleton
class EarlyQuestionActionItems implements ActionItemSource {

    private final RunService runs;

    EarlyQuestionActionItems(RunService runs) {
        this.runs = runs;
    }

    @Override
    public List<ActionItem> listItems(FleetStatus fleet) {
        return fleet.activeRuns().stream()
                .map(RunStatus::run)
                .flatMap(run -> runs.findEarlyQuestion(run).map(question -> toItem(run, question)).stream())
                .toList();
    }

    private static ActionItem toItem(Run run, EarlyQuestion question) {
        return new ActionItem(
                Remedy.ANSWER_GATE,
                List.of(run.cluster()),
                Optional.empty(),
                Optional.of(run.id()),
                Optional.empty(),
                "Confirm the point of no return of " + run.cluster(),
                Reason.of(question.describe()),
                List.of(),
                "convoy answer " + run.cluster() + " " + question.step(),
                Optional.of(question.since()),
                BlockedWork.NONE);
    }
}
