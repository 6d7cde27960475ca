package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.twoclusters.SettingAlignment.Extent;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Keeps the client gates of a two-cluster migration closed while the destination lacks a topic or a partition of the
 * source. It creates what is missing as the latest {@code MakeTopics} step would, and applies {@link SettingAlignment}. A
 * topic with fewer replicas than in the source is an objection, because adding replicas copies data.
 */
@Singleton
public final class TopicsProof implements ClientGateProof {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration BLOCKED_POLL_INTERVAL = Duration.ofSeconds(10);

    private final KafkaConnections connections;

    public TopicsProof(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public String name() {
        return "topics";
    }

    @Override
    public Optional<Outcome> check(ClientGate gate, Position position, StepContext context) {
        return align(position, context);
    }

    /** Makes the next changes, and returns empty once the destination has every topic. */
    public Optional<Outcome> align(Position position, StepContext context) {
        MakeTopics step = position.completedSteps(MakeTopics.class)
                .reduce((earlier, later) -> later)
                .orElseThrow();
        PositionRecorder.record(position, context.notes());
        if (ExistingTarget.isAt(context.cluster(), step.destination())) {
            return new TenantTopicAligner(connections, step, context).followSource();
        }
        TopicAndGroupAdmin destination = connections.getTopicAdminForSide(context, step.destination());
        List<TopicDefinition> desiredTopics = TopicDiff.listDesiredTopics(
                connections
                        .getTopicAdminForSide(context, step.source())
                        .useSnapshot()
                        .listTopics(),
                step);
        List<TopicDefinition> actualTopics = destination.listTopics();
        int brokerCount = destination.countBrokersFor(desiredTopics);
        SettingAlignment.Result alignment = new SettingAlignment(step, Extent.BETWEEN_STEPS, context, destination)
                .compare(desiredTopics, actualTopics, brokerCount);
        TopicDiff diff = alignment.diff();
        Set<String> names = new TreeSet<>(diff.toConfigure().keySet());
        names.addAll(diff.toGrow().keySet());
        diff.toCreate().forEach(topic -> names.add(topic.name()));
        if (names.isEmpty()) {
            return alignment
                    .raise(context)
                    .or(() -> StepObjections.raise(
                            KafkaCode.REPLICATION_FACTOR_LOWER,
                            context,
                            "Topics have fewer replicas in " + step.destination() + " than in " + step.source()
                                    + ". Add replicas there with kafka-reassign-partitions.sh",
                            listLoweredFactors(desiredTopics, actualTopics, brokerCount),
                            BLOCKED_POLL_INTERVAL));
        }
        alignment.applyChanges();
        return Optional.of(Outcome.waiting(
                "Creating the topics, partitions and settings that " + step.destination() + " lacks: "
                        + MigrationBlocker.abbreviateList(names),
                POLL_INTERVAL));
    }

    /** Leaves out factors that only the number of brokers lowers, because the plan warns of those. */
    private static List<StepObjection> listLoweredFactors(
            List<TopicDefinition> desiredTopics, List<TopicDefinition> actualTopics, int brokerCount) {
        Map<String, Integer> actualFactors = actualTopics.stream()
                .collect(Collectors.toMap(TopicDefinition::name, TopicDefinition::replicationFactor));
        return desiredTopics.stream()
                .filter(topic -> actualFactors.getOrDefault(topic.name(), 0)
                        < topic.limitToBrokers(brokerCount).replicationFactor())
                .map(topic -> StepObjection.waivable(
                        "replication-factor",
                        topic.name(),
                        "its replication factor is " + actualFactors.get(topic.name()) + " instead of "
                                + topic.replicationFactor()))
                .toList();
    }
}
