package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.twoclusters.AccessDiff;
import io.convoy.migration.execution.applications.ApplicationStatus;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.TwoClusterStep.ReadBoth;
import io.convoy.migration.plan.model.TwoClusterStep.ReadThere;
import io.convoy.migration.plan.model.TwoClusterStep.StartService;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/**
 * Keeps the client gates of a two-cluster migration closed while the ACLs, quotas or SCRAM users of the clusters differ.
 * It first makes the changes that {@link AccessDiff} allows.
 */
@Singleton
public final class AccessProof implements ClientGateProof {

    static final String NAME = "access";

    private static final Duration APPLY_DELAY = Duration.ofSeconds(1);
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(10);

    private final KafkaConnections connections;

    public AccessProof(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Optional<Outcome> check(ClientGate gate, Position position, StepContext context) {
        return align(position, context);
    }

    Optional<Outcome> align(Position position, StepContext context) {
        TwoClusterRun run = TwoClusterRun.of(position.plan()).orElseThrow();
        TopicAndGroupAdmin destination = connections.getTopicAdminForSide(context, run.destination());
        AccessDiff diff = run.compareAccess(
                new LiveClusterContents(connections.getTopicAdminForSide(context, run.source())),
                new LiveClusterContents(destination),
                context);
        return diff.applyTo(
                        destination.accessAdmin(),
                        () -> mayHaveMovedClients(position, context.notes()) || hasMembers(run, destination),
                        context.notes())
                .map(changes -> Outcome.waiting(changes, APPLY_DELAY))
                .or(() -> StepObjections.raise(
                        KafkaCode.ACCESS_DIFFERS,
                        context,
                        "ACLs, quotas or SCRAM users differ between " + run.source() + " and " + run.destination(),
                        diff.listObjections(),
                        RECHECK_INTERVAL));
    }

    /** An application that has been asked to move may use the destination without having a group member there. */
    static boolean mayHaveMovedClients(Position position, RunNotes notes) {
        return LateTopicPreparation.awaitsReaders(position)
                || position.completedSteps().stream()
                        .anyMatch(step ->
                                step instanceof ReadBoth || step instanceof ReadThere || step instanceof StartService)
                || ApplicationStatus.listAll(notes).stream().anyMatch(status -> status.questionCount() > 0);
    }

    /** Returns whether clients are arriving at the current gate. */
    private static boolean hasMembers(TwoClusterRun run, TopicAndGroupAdmin destination) {
        return destination.listConsumerGroups().stream().anyMatch(GroupState::hasMembers)

                // MirrorMaker's workers form a Connect group in the destination too.
                || destination.listServiceGroups().stream()
                        .anyMatch(group -> !group.name().equals(run.source() + "-mm2"));
    }
}
