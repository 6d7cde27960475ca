package io.convoy.wave.today;

import io.convoy.execution.run.OperatorRequest;
import io.convoy.execution.run.Run;
import io.convoy.execution.run.RunState;
import io.convoy.program.decide.ProgramRoster;
import io.convoy.wave.today.ActionItem.Kind;
import java.util.List;
import java.util.Optional;

/**
 * Creates the action items, which are the entries of the operators' to-do list, for runs that wait for an operator.
 * Each item suggests a {@code ./convoy} subcommand, such as {@code explain} or {@code answer}, and counts the clusters
 * that cannot start until the run continues.
 */
final class RunActionItems {

    private final ProgramRoster roster;
    private final ClusterDependencyGraph dependencyGraph;

    RunActionItems(ProgramRoster roster, ClusterDependencyGraph dependencyGraph) {
        this.roster = roster;
        this.dependencyGraph = dependencyGraph;
    }

    /**
     * Returns what the run needs from an operator, if anything.
     *
     * @param awaitsAnswer whether the current step asks an operator for an answer
     * @param request what the current step needs the operator to do
     */
    Optional<ActionItem> findItem(Run run, boolean awaitsAnswer, Optional<OperatorRequest> request) {
        if (run.state() instanceof RunState.NeedsAttention) {
            return Optional.of(
                    createItem(run, Kind.REPAIR, "Find out why " + run.cluster() + " cannot continue", "explain"));
        }
        if (run.state() instanceof RunState.Abandoned) {
            return Optional.of(createItem(
                    run,
                    Kind.REPAIR,
                    "Clean up after the abandoned run of " + run.cluster() + ", then plan it again or skip it",
                    "evidence"));
        }
        if (run.state() instanceof RunState.Paused) {
            return Optional.of(createItem(run, Kind.RESUME, "Resume " + run.cluster() + ", or roll it back", "resume"));
        }
        if (awaitsAnswer && (run.state() instanceof RunState.Waiting || request.isPresent())) {
            return Optional.of(createItem(
                    run,
                    Kind.ANSWER,
                    "Answer the question of " + run.cluster(),
                    "answer",
                    request.map(OperatorRequest::instructions).orElse(List.of())));
        }
        return request.map(operatorRequest -> switch (operatorRequest.need()) {
            case CORRECTION ->
                createItem(
                        run,
                        Kind.REPAIR,
                        "Correct what blocks " + run.cluster(),
                        "explain",
                        operatorRequest.instructions());
            case ACTION ->
                createItem(
                        run,
                        Kind.ACT,
                        "Work on the nodes of " + run.cluster(),
                        "watch",
                        operatorRequest.instructions());
            case CONFIRMATION ->
                createItem(
                        run,
                        Kind.ACT,
                        "Delete nodes of " + run.cluster() + ", then confirm it",
                        "answer",
                        operatorRequest.instructions());
        });
    }

    private ActionItem createItem(Run run, Kind kind, String action, String command) {
        return createItem(run, kind, action, command, List.of());
    }

    private ActionItem createItem(Run run, Kind kind, String action, String command, List<String> instructions) {
        return new ActionItem(
                kind,
                List.of(run.cluster()),
                Optional.empty(),
                Optional.of(run.id()),
                action,
                run.state().reason(),
                instructions,
                "./convoy " + command + " " + run.cluster(),
                Optional.of(run.changedAt()),
                roster.findMember(run.cluster())
                        .map(member -> dependencyGraph.computeBlockedWork(List.of(member)))
                        .orElse(BlockedWork.NONE));
    }
}
