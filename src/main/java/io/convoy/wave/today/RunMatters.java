package io.convoy.wave.today;

import io.convoy.execution.run.OperatorRequest;
import io.convoy.execution.run.Run;
import io.convoy.execution.run.RunState;
import io.convoy.program.decide.Roster;
import io.convoy.wave.today.Matter.Kind;
import java.util.List;
import java.util.Optional;

/** Creates the action items for runs that wait for an operator. */
final class RunMatters {

    private final Roster roster;
    private final Followers followers;

    RunMatters(Roster roster, Followers followers) {
        this.roster = roster;
        this.followers = followers;
    }

    /**
     * Returns what the run needs from an operator, if anything.
     *
     * @param awaitsAnswer whether the current step asks an operator for an answer
     * @param request what the current step needs the operator to do
     */
    Optional<Matter> of(Run run, boolean asks, Optional<OperatorRequest> request) {
        if (run.state() instanceof RunState.NeedsAttention) {
            return Optional.of(matter(run, Kind.REPAIR, "Find out why " + run.cluster() + " cannot go on", "explain"));
        }
        if (run.state() instanceof RunState.Abandoned) {
            return Optional.of(matter(
                    run,
                    Kind.REPAIR,
                    "Clean up after the abandoned run of " + run.cluster() + ", then plan it again or skip it",
                    "evidence"));
        }
        if (run.state() instanceof RunState.Paused) {
            return Optional.of(matter(run, Kind.RESUME, "Resume " + run.cluster() + ", or roll it back", "resume"));
        }
        if (asks && (run.state() instanceof RunState.Waiting || request.isPresent())) {
            return Optional.of(matter(
                    run,
                    Kind.ANSWER,
                    "Answer the question of " + run.cluster(),
                    "answer",
                    request.map(OperatorRequest::instructions).orElse(List.of())));
        }
        return request.map(wanted -> switch (wanted.need()) {
            case CORRECTION ->
                matter(run, Kind.REPAIR, "Correct what blocks " + run.cluster(), "explain", wanted.instructions());
            case ACTION ->
                matter(run, Kind.ACT, "Work on the nodes of " + run.cluster(), "watch", wanted.instructions());
            case CONFIRMATION ->
                matter(
                        run,
                        Kind.ACT,
                        "Delete nodes of " + run.cluster() + ", then confirm it",
                        "answer",
                        wanted.instructions());
        });
    }

    private Matter matter(Run run, Kind kind, String act, String command) {
        return matter(run, kind, act, command, List.of());
    }

    private Matter matter(Run run, Kind kind, String act, String command, List<String> instructions) {
        return new Matter(
                kind,
                List.of(run.cluster()),
                Optional.empty(),
                Optional.of(run.id()),
                act,
                run.state().reason(),
                instructions,
                "./convoy " + command + " " + run.cluster(),
                Optional.of(run.changedAt()),
                roster.find(run.cluster())
                        .map(member -> followers.by(List.of(member)))
                        .orElse(HeldUp.NOTHING));
    }
}
