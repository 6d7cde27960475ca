package io.convoy.engine.kafka.applications;

import io.convoy.common.base.DurationText;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.twoclusters.MirrorMakerReconciler;
import io.convoy.migration.execution.gates.ClientArrivalProbe;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GateWaits;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.StepRole;
import io.convoy.migration.plan.model.TwoClusterStep;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Proves the clients of a second Kafka cluster by their groups' members and commits, and by the growth of their topics. */
@Singleton
final class ProgressArrivalProbe implements ClientArrivalProbe {

    private static final NoteKey<SwitchedTopics> KEY = new NoteKey<>("kafka/switched-topics", SwitchedTopics.class);

    /** The step after the gate watches the source for the whole quiet time. */
    private static final Duration SHORT_QUIET_TIME = Duration.ofMinutes(2);

    private final KafkaConnections connections;
    private final MirrorMakerReconciler reconciler;

    /** The run note with the growth of the destination's topics since the source last grew. */
    record SwitchedTopics(
            Instant since, Map<String, Long> sourceEnds, List<ApplicationProgress.TopicProgress> topics) {}

    ProgressArrivalProbe(KafkaConnections connections, MirrorMakerReconciler reconciler) {
        this.connections = connections;
        this.reconciler = reconciler;
    }

    @Override
    public boolean appliesTo(Position position) {
        return ClientRoute.find(position).isPresent();
    }

    @Override
    public Optional<String> observe(Position position, StepContext context) {
        PlannedStep step = position.plan().steps().get(position.step());
        if (GateWaits.of(context.cluster()).classify(step) != GateWaits.Wait.CLIENTS) {
            return Optional.empty();
        }
        ClientRoute route = ClientRoute.find(position).orElseThrow();
        ClusterPair clusters = new LiveClusterPair(connections, reconciler, context);
        return StepRole.RELEASES_CONSUMERS.matches(step)
                ? observeConsumers(route, clusters, position)
                : observeProducers(route, clusters, context);
    }

    /** In a drain-out, the groups keep reading the source too. Their commits are proven before the point of no return. */
    private static Optional<String> observeConsumers(ClientRoute route, ClusterPair clusters, Position position) {
        List<String> inSource = clusters.readConsumption(route.source()).groups().stream()
                .filter(GroupState::hasMembers)
                .map(GroupState::name)
                .toList();
        List<String> expected = route.prefix().isEmpty()
                ? inSource
                : position.allSteps(TwoClusterStep.ReadThere.class)
                        .flatMap(check -> check.groups().stream())
                        .toList();
        ConsumptionSnapshot destination = clusters.readConsumption(route.destination());
        boolean haveArrived = !expected.isEmpty()
                && (route.prefix().isEmpty() || inSource.isEmpty())
                && expected.stream().allMatch(name -> destination
                        .findGroup(name)
                        .filter(group -> !group.assignedTopics().isEmpty())
                        .isPresent());
        return haveArrived
                ? Optional.of("These groups read in " + route.destination() + ": "
                        + MigrationBlocker.abbreviateList(expected))
                : Optional.empty();
    }

    private static Optional<String> observeProducers(ClientRoute route, ClusterPair clusters, StepContext context) {
        ProgressReader reader = new ProgressReader(route, clusters, context);
        Map<String, Long> ends = clusters.readConsumption(route.source()).endOffsetSums();
        SwitchedTopics switched = context.notes()
                .find(KEY)
                .filter(known -> known.sourceEnds().equals(ends))
                .map(known -> new SwitchedTopics(known.since(), ends, reader.observeTopics(known.topics())))
                .orElseGet(() -> new SwitchedTopics(
                        context.now(),
                        ends,
                        reader.beginGrowingTopics(CommonCutover.find(context.notes())
                                .map(cutover -> Duration.between(cutover.reachedAt(), context.now()))
                                .orElse(Duration.ZERO))));
        context.notes().put(KEY, switched);
        boolean haveArrived = !switched.topics().isEmpty()
                && switched.topics().stream().allMatch(topic -> topic.growth().hasAdvanced())
                && !context.now().isBefore(switched.since().plus(SHORT_QUIET_TIME));
        return haveArrived
                ? Optional.of("Nothing has been written to " + route.source() + " since "
                        + DurationText.formatInstant(switched.since()) + ", and its active topics grow in "
                        + route.destination())
                : Optional.empty();
    }

    /** A precondition of the point of no return has read the progress in the same poll. */
    @Override
    public List<String> listUnproven(Position position, StepContext context) {
        String destination = ClientRoute.find(position).orElseThrow().destination();
        List<ApplicationProgress> moved = ApplicationProgress.listIn(context.notes()).stream()
                .flatMap(progress -> CommonCutover.isPlanned(position) ? progress.split() : Stream.of(progress))
                .toList();
        return moved.isEmpty()
                ? List.of("no client is seen working in " + destination)
                : Stream.concat(
                                moved.stream()
                                        .filter(progress -> progress.judge(context) != OffsetProgress.Trend.ADVANCING)
                                        .map(progress -> progress.name() + " shows no progress in " + destination),
                                DeferredReaders.listIn(context.notes()).stream()
                                        .map(name -> name + " has not moved to " + destination))
                        .toList();
    }
}
