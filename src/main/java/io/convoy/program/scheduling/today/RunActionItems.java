package io.convoy.program.scheduling.today;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Reason;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Run;
import io.convoy.program.scheduling.lifecycle.MigrationState;
import io.convoy.program.scheduling.state.FleetStatus;
import io.convoy.program.scheduling.state.RunPosition;
import io.convoy.program.scheduling.state.RunStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Creates the action items for runs that wait for an operator, and for runs that ended without moving their cluster.
 */
final class RunActionItems {

    private final FleetStatus fleet;
    private final ClusterDependencyGraph dependencyGraph;

    RunActionItems(FleetStatus fleet, ClusterDependencyGraph dependencyGraph) {
        this.fleet = fleet;
        this.dependencyGraph = dependencyGraph;
    }

    Stream<ActionItem> listItems() {
        Stream<RunStatus> unsuccessful = fleet.scheduled().stream()
                .filter(status ->
                        status.state() == MigrationState.ROLLED_BACK || status.state() == MigrationState.ABANDONED)
                .flatMap(status -> status.run().stream())
                .map(RunStatus::withoutStep);
        return Stream.concat(fleet.activeRuns().stream(), unsuccessful).flatMap(status -> findItem(status).stream());
    }

    private Optional<ActionItem> findItem(RunStatus status) {
        ClusterName cluster = status.run().cluster();
        return switch (status.state()) {
            case NEEDS_ATTENTION ->
                createItem(status, Remedy.RETRY_STEP, "Find out why " + cluster + " cannot continue", "explain");
            case ABANDONED ->
                createItem(
                        status,
                        Remedy.REPLAN_OR_SKIP,
                        "Clean up after the abandoned run of " + cluster + ", then plan it again or skip it",
                        "evidence");
            case ROLLED_BACK -> createItem(status, Remedy.RETRY_OR_SKIP, "Retry or skip " + cluster, "retry");
            case PAUSED -> createItem(status, Remedy.RESUME_RUN, "Resume " + cluster + ", or roll it back", "resume");
            default -> findItemOfDrivenRun(status);
        };
    }

    private Optional<ActionItem> findItemOfDrivenRun(RunStatus status) {
        ClusterName cluster = status.run().cluster();
        if (status.isAtGate()
                && (status.state() == MigrationState.WAITING_FOR_PERSON || status.state() == MigrationState.HELD)) {
            return status.run()
                    .conditions()
                    .findApplicationTrouble()
                    .flatMap(trouble ->
                            createItem(status, Remedy.WORK_ON_NODES, trouble.title() + " of " + cluster, "explain"))
                    .or(() -> createItem(status, Remedy.ANSWER_GATE, "Answer the question of " + cluster, "answer"));
        }
        if (status.request().isPresent()) {
            String task = status.request().get().describeTask(cluster);
            return switch (status.request().get().need()) {
                case CORRECTION -> createItem(status, Remedy.REMOVE_OBSTACLE, task, "explain");
                case ACTION -> createItem(status, Remedy.WORK_ON_NODES, task, "watch");
                case CONFIRMATION -> createItem(status, Remedy.WORK_ON_NODES, task, "answer");
            };
        }
        if (status.hasUnreadablePlan()) {
            return createItem(status, Remedy.REMOVE_OBSTACLE, "Correct what blocks " + cluster, "explain");
        }
        // ControlActionItems reports runs that wait for a readiness control. Any other run that is still BLOCKED here
        // has no maintenance window long enough for its next step.
        return status.state() == MigrationState.BLOCKED && !status.waitsForControl()
                ? createItem(status, Remedy.CHANGE_PROGRAM, "Add a longer window for " + cluster, "explain")
                : Optional.empty();
    }

    private Optional<ActionItem> createItem(RunStatus status, Remedy remedy, String action, String command) {
        Run run = status.run();
        String reason =
                switch (remedy) {
                    case RETRY_OR_SKIP -> "It was rolled back, and does not start again by itself";
                    case CHANGE_PROGRAM -> status.reason().toString();
                    case ANSWER_GATE ->
                        status.position()
                                .filter(position -> status.withholdReason().isPresent())
                                .map(RunPosition::title)
                                .orElse(status.runReason());
                    default -> status.runReason();
                };
        return Optional.of(new ActionItem(
                remedy,
                List.of(run.cluster()),
                Optional.empty(),
                Optional.of(run.id()),
                Optional.empty(),
                action,
                Reason.of(reason),
                status.request()
                        .filter(request -> run.state().isDriven())
                        .map(OperatorRequest::instructions)
                        .orElse(List.of()),
                "convoy " + command + " " + run.cluster(),
                // Every poll updates run.changedAt(), so a wait for a person is measured from the start of the step's
                // current attempt instead.
                Optional.of(status.attemptStartedAt()
                        .filter(start -> remedy == Remedy.ANSWER_GATE || remedy == Remedy.WORK_ON_NODES)
                        .orElse(run.changedAt())),
                fleet.roster()
                        .findMember(run.cluster())
                        .map(member -> dependencyGraph.computeBlockedWork(List.of(member)))
                        .orElse(BlockedWork.NONE)));
    }
}
