package io.convoy.engine.kafka.applications;

import io.convoy.migration.execution.applications.ApplicationAnswer;
import io.convoy.migration.execution.applications.ApplicationStatus;
import io.convoy.migration.execution.applications.ClientConditions;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.Condition.Certainty;
import io.convoy.migration.execution.condition.MonitorCode;
import io.convoy.migration.execution.notes.NetworkFault;
import io.convoy.migration.execution.notes.NetworkStatus;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.plan.model.ClientGate;
import jakarta.inject.Singleton;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reports the applications that are between the two clusters, and the moved consumers of a stalled mirror. */
@Singleton
final class ApplicationConditions implements ClientConditions {

    @Override
    public List<Condition> listIn(RunNotes notes) {
        List<ApplicationMove> moves = ApplicationMove.listIn(notes);
        if (moves.isEmpty()) {
            return List.of();
        }
        Set<String> answered = new HashSet<>();
        Set<String> running = new HashSet<>();
        for (ApplicationStatus status : ApplicationStatus.listAll(notes)) {
            if (status.state().isDone()
                    || status.findOpenQuestion()
                            .filter(question -> question.action() == ClientGate.Action.MOVE)
                            .isPresent()) {
                running.add(status.application());
            } else if (ApplicationAnswer.find(notes, status, ApplicationAnswer.Kind.DONE)
                    .isPresent()) {
                answered.add(status.application());
            }
        }
        boolean isMirrorStalled = NetworkStatus.listConfirmed(notes).stream()
                .anyMatch(sighting -> sighting.fault().kind() == NetworkFault.Kind.MIRROR_STALLED);
        return Stream.concat(
                        moves.stream()
                                .filter(move -> !running.contains(move.name()))
                                .flatMap(move -> findStop(move, answered.contains(move.name()), notes).stream()),
                        moves.stream()
                                .filter(move -> isMirrorStalled
                                        && move.mayUseDestination()
                                        && !move.movedGroups().isEmpty())
                                .map(move -> describe(
                                        MonitorCode.CLIENTS_STARVING,
                                        move,
                                        "has moved, and gets no record that MirrorMaker does not copy",
                                        Certainty.POSSIBLE)))
                .toList();
    }

    private static Optional<Condition> findStop(ApplicationMove move, boolean isAnswered, RunNotes notes) {
        Optional<Condition> stopped = !notes.isComplete()
                ? suspect(move, "is stopped for its move, unless it runs in the other cluster")
                : Optional.of(
                        describe(MonitorCode.CLIENTS_STOPPED, move, "is stopped for its move", Certainty.OBSERVED));
        return switch (move.stage()) {
            case PENDING -> suspect(move, "has to go back, and may not work").filter(found -> move.isReturning());
            case STOPPING -> isAnswered ? stopped : suspect(move, "is asked to stop");
            case STOPPED -> stopped;
            case RELEASED ->
                suspect(
                        move,
                        isAnswered
                                ? "is started, but not yet seen to work"
                                : "is asked to start, and not yet seen to work");
            case PROVEN -> Optional.empty();
        };
    }

    private static Optional<Condition> suspect(ApplicationMove move, String text) {
        return Optional.of(describe(MonitorCode.CLIENTS_STOPPED, move, text, Certainty.POSSIBLE));
    }

    private static Condition describe(MonitorCode code, ApplicationMove move, String text, Certainty certainty) {
        return code.toCondition("application:" + move.name(), "The application " + move.name() + " " + text)
                .withCertainty(certainty);
    }
}
