package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.migration.execution.guard.RestoreProbe;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.stream.Stream;

/** Detects that the source of a restored run is gone, or that clients use the destination earlier than the run expects. */
@Singleton
final class TwoClusterRestoreProbe implements RestoreProbe {

    private final ClusterContents.Factory clusters;

    @Inject
    TwoClusterRestoreProbe(KafkaConnections connections) {
        this(LiveClusterContents.createFactory(connections));
    }

    TwoClusterRestoreProbe(ClusterContents.Factory clusters) {
        this.clusters = clusters;
    }

    @Override
    public List<Difference> findLaterProgress(Position position, StepContext context) {
        TwoClusterRun run = TwoClusterRun.of(position.plan()).orElse(null);
        if (run == null
                || position.completedSteps(PointOfNoReturn.class).findAny().isPresent()) {
            return List.of();
        }
        // This read throws unless every partition of the source has a leader.
        clusters.openSide(context, run.source()).readLogs();
        boolean hasReachedGate = position.plan().steps().stream()
                .limit(position.step() + 1L)
                .anyMatch(step -> ClientGate.ofStep(step).isPresent());
        if (hasReachedGate) {
            return List.of();
        }
        try {
            return listClients(run, clusters.openSide(context, run.destination()));
        } catch (UnreachableKafkaException e) {
            if (position.startedSteps(MakeTopics.class).findAny().isPresent()) {
                throw e;
            }
            // The destination need not exist yet.
            return List.of();
        }
    }

    private static List<Difference> listClients(TwoClusterRun run, ClusterContents destination) {
        Stream<String> groups =
                destination.readGroups().stream().filter(GroupState::hasMembers).map(group -> "group " + group.name());
        Stream<String> topics =
                destination.listTopicsWithOtherProducers(destination.readLogs().keySet(), run.source()).stream()
                        .map(topic -> "topic " + topic);
        return Stream.concat(groups, topics)
                .sorted()
                .map(subject -> new Difference(subject, "in use in " + run.destination(), "no client there yet"))
                .toList();
    }
}
