package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.applications.ReleasedGroups;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.OwnedTopics;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.offsets.TopicOwnership;
import io.convoy.engine.kafka.twoclusters.MirrorSettings;
import io.convoy.engine.kafka.twoclusters.PositionRecorder;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.migration.execution.guard.RestoreProbe;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepRole;
import io.convoy.migration.plan.model.TwoClusterStep;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.ProvisionerSelector;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Detects that the source of a restored run is gone, or that the destination has topics, copies or clients that the run does not expect yet. */
@Singleton
final class TwoClusterRestoreProbe implements RestoreProbe {

    private final ClusterContents.Factory clusters;
    private final ProvisionerSelector provisioners;

    @Inject
    TwoClusterRestoreProbe(KafkaConnections connections, ProvisionerSelector provisioners) {
        this(LiveClusterContents.createFactory(connections), provisioners);
    }

    TwoClusterRestoreProbe(ClusterContents.Factory clusters, ProvisionerSelector provisioners) {
        this.clusters = clusters;
        this.provisioners = provisioners;
    }

    @Override
    public List<Difference> findLaterProgress(Position position, StepContext context) {
        TwoClusterRun run = TwoClusterRun.of(position.plan()).orElse(null);
        boolean isIrreversible =
                position.completedSteps(PointOfNoReturn.class).findAny().isPresent();
        if (run == null
                || (isIrreversible
                        && position.laterSteps(GeneralStep.RetireNodes.class)
                                .noneMatch(step -> TwoClusterRun.deletesBrokers(step, run.source())))) {
            return List.of();
        }
        // This read throws unless every partition of the source has a leader.
        Set<PartitionId> partitions =
                clusters.openSide(context, run.source()).readLogs().keySet();
        if (isIrreversible
                || position.startedSteps(TwoClusterStep.StartService.class)
                        .findAny()
                        .isPresent()) {
            // Every client may have moved, or Kafka Connect may use any topic and group.
            return List.of();
        }
        try {
            ClusterContents destination = clusters.openSide(context, run.destination());
            return Stream.of(
                            listEarlyClients(run, position, context.notes(), destination),
                            listEarlyCopies(run, position, partitions, destination),
                            listEarlyWorkers(position, context),
                            listUnrecordedTopics(run, position, context, partitions))
                    .flatMap(List::stream)
                    .toList();
        } catch (UnreachableKafkaException e) {
            // A destination that does not exist yet cannot be told from one that has clients and is down.
            if (isReturningKnownClients(run, position)) {
                return List.of();
            }
            throw e;
        }
    }

    /** Clients must be able to leave a destination that has failed. A drain-out keeps their order only if it knows of every moved producer. */
    private static boolean isReturningKnownClients(TwoClusterRun run, Position position) {
        return position.direction() == RunState.Direction.BACK
                && (run.isMirrored()
                        ? hasReachedGate(position)
                        : position.startedSteps(TwoClusterStep.AwaitQuiet.class)
                                .findAny()
                                .isPresent());
    }

    private static List<Difference> listEarlyClients(
            TwoClusterRun run, Position position, RunNotes notes, ClusterContents destination) {
        return Stream.concat(
                        listEarlyGroups(position, notes, destination).map(group -> "group " + group),
                        listWrittenTopics(run, position, notes, destination).map(topic -> "topic " + topic))
                .sorted()
                .map(subject -> new Difference(subject, "in use in " + run.destination(), "no client there yet"))
                .toList();
    }

    private static Stream<String> listEarlyGroups(Position position, RunNotes notes, ClusterContents destination) {
        if (hasReached(position, StepRole.RELEASES_CONSUMERS::matches)) {
            return Stream.empty();
        }
        Set<String> released = ReleasedGroups.listIn(notes);
        return destination.readGroups().stream()
                .filter(GroupState::hasMembers)
                .map(GroupState::name)
                .filter(group -> !released.contains(group));
    }

    /** Lists the topics that were written too early. Once MirrorMaker's consumers may have moved, their output is expected. */
    private static Stream<String> listWrittenTopics(
            TwoClusterRun run, Position position, RunNotes notes, ClusterContents destination) {
        if (run.isMirrored()) {
            return hasReachedGate(position)
                    ? Stream.empty()
                    : destination
                            .listTopicsWithOtherProducers(destination.readLogs().keySet(), run.source())
                            .stream();
        }
        PositionRecorder.record(position, notes);
        Predicate<TopicDefinition> isReleased = TopicOwnership.loadReleaseFilter(notes);
        return destination.readLogs().entrySet().stream()
                .filter(log -> !log.getValue().isEmpty())
                .map(log -> log.getKey().topic())
                .distinct()
                .filter(topic -> !isReleased.test(new TopicDefinition(topic, 1, 1, Map.of())));
    }

    /** A rollback would not stop a MirrorMaker that was started after the backup. */
    private static List<Difference> listEarlyCopies(
            TwoClusterRun run, Position position, Set<PartitionId> partitions, ClusterContents destination) {
        boolean isEarly = run.isMirrored()
                && !hasStartedMirror(position)
                && partitions.stream()
                        .map(destination.readCopiedOffsets(run.source()))
                        .anyMatch(Optional::isPresent);
        return isEarly
                ? List.of(new Difference("MirrorMaker", "copying to " + run.destination(), "no copy yet"))
                : List.of();
    }

    /** A worker that is starting, or cut off from the source, has copied nothing yet. */
    private List<Difference> listEarlyWorkers(Position position, StepContext context) {
        return position.allSteps(GeneralStep.ProvisionNodes.class)
                .filter(step -> startsWorkers(step) && !hasStartedMirror(position))
                .flatMap(step -> step.nodes().stream().map(node -> NodeOrder.of(context.cluster(), step, node)))
                .filter(worker ->
                        isStarted(provisioners.provisionerFor(context.cluster()).readState(worker)))
                .map(worker -> new Difference("MirrorMaker " + worker.node(), "started", "no worker yet"))
                .toList();
    }

    private static boolean isStarted(ProvisionState state) {
        return state instanceof ProvisionState.Present || state instanceof ProvisionState.Underway;
    }

    private static boolean hasStartedMirror(Position position) {
        return hasReached(position, step -> startsWorkers(step.apply()));
    }

    private static boolean startsWorkers(Step step) {
        return step instanceof GeneralStep.ProvisionNodes nodes
                && nodes.software().equals(MirrorSettings.SOFTWARE);
    }

    /** The run's view of an existing destination lacks the topics that it created after the backup, and so their clients. */
    private List<Difference> listUnrecordedTopics(
            TwoClusterRun run, Position position, StepContext context, Set<PartitionId> partitions) {
        if (!ExistingTarget.isAt(context.cluster(), run.destination())
                || position.completedSteps(MakeTopics.class).findAny().isPresent()) {
            return List.of();
        }
        Set<String> topics = partitions.stream().map(PartitionId::topic).collect(Collectors.toCollection(TreeSet::new));
        topics.retainAll(clusters.openSide(context, run.destination()).listTopicsOfAllTenants());
        topics.removeAll(OwnedTopics.load(context.notes()).ids().keySet());
        return topics.stream()
                .map(topic -> new Difference("topic " + topic, "present in " + run.destination(), "no such topic yet"))
                .toList();
    }

    private static boolean hasReachedGate(Position position) {
        return hasReached(position, step -> ClientGate.ofStep(step).isPresent());
    }

    private static boolean hasReached(Position position, Predicate<PlannedStep> condition) {
        return position.plan().steps().stream().limit(position.step() + 1L).anyMatch(condition);
    }
}
