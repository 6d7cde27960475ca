package io.convoy.engine.kafka.twoclusters;

import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.connection.DestinationInUse;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.twoclusters.SettingAlignment.Extent;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;

/**
 * Creates the source Kafka cluster's topics in the destination cluster, and aligns their partition counts and, as far as
 * {@link SettingAlignment} allows, their settings.
 *
 * <p>The handler also records in the run's notes, which persist between steps, that the destination may now hold data,
 * so that a rollback does not delete it unchecked.
 */
@Singleton
class MakeTopicsHandler implements StatelessHandler<MakeTopics> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final KafkaConnections connections;

    MakeTopicsHandler(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public Outcome advance(MakeTopics step, StepContext context) {
        DestinationInUse.recordIn(context.notes());
        if (ExistingTarget.isAt(context.cluster(), step.destination())) {
            return new TenantTopicAligner(connections, step, context).advance();
        }
        List<TopicDefinition> desiredTopics = TopicDiff.listDesiredTopics(
                connections.getTopicAdminForSide(context, step.source()).listTopics(), step);
        TopicAndGroupAdmin destination = connections.getTopicAdminForSide(context, step.destination());
        // An empty cluster has no trace of a broker that is down.
        int brokerCount = Math.max(
                destination.countBrokersFor(desiredTopics),
                MigrationNodes.of(context.cluster()).targetNodes().size());
        List<TopicDefinition> actualTopics = destination.listTopics();
        SettingAlignment.Result alignment = new SettingAlignment(step, Extent.STEP, context, destination)
                .compare(desiredTopics, actualTopics, brokerCount);
        TopicDiff diff = alignment.diff();
        if (!diff.conflicts().isEmpty()) {
            return Outcome.giveUp("Topics in " + step.destination() + " already exist with a different number of"
                    + " partitions: "
                    + MigrationBlocker.abbreviateList(diff.conflicts()));
        }
        if (diff.isDone()) {
            return alignment
                    .raise(context)
                    .orElseGet(() ->
                            Outcome.done(buildEvidence(step, desiredTopics, actualTopics, diff, brokerCount, context)));
        }
        alignment.applyChanges();
        SettingChanges.record(diff.toConfigure(), actualTopics, context);
        return Outcome.waiting(
                diff.toCreate().size() + " topics to create, " + diff.toGrow().size() + " to grow and "
                        + diff.toConfigure().size() + " to configure, of " + desiredTopics.size(),
                POLL_INTERVAL);
    }

    /**
     * Returns the lines for the run's report: which topics exist and how they differ from the source's. {@code
     * step.forCopies()} holds the settings that are overridden on the topics to which MirrorMaker copies.
     */
    private static String[] buildEvidence(
            MakeTopics step,
            List<TopicDefinition> desiredTopics,
            List<TopicDefinition> actualTopics,
            TopicDiff diff,
            int brokerCount,
            StepContext context) {
        List<String> reducedTopics = desiredTopics.stream()
                .filter(topic -> topic.replicationFactor() > brokerCount)
                .map(TopicDefinition::name)
                .toList();
        return java.util.stream.Stream.of(
                        Plurals.format(desiredTopics.size(), "topic") + " with "
                                + desiredTopics.stream()
                                        .mapToInt(TopicDefinition::partitions)
                                        .sum()
                                + " partitions exist, with the same configuration"
                                + step.forCopies()
                                        .map(settings -> " except that copies have " + settings)
                                        .orElse(""),
                        reducedTopics.isEmpty()
                                ? ""
                                : "With " + brokerCount + " replicas only, because there are no more brokers: "
                                        + MigrationBlocker.abbreviateList(reducedTopics),
                        diff.unsupportedKeys().isEmpty()
                                ? ""
                                : "Settings that its version does not support: "
                                        + MigrationBlocker.abbreviateList(diff.unsupportedKeys()),
                        SettingChanges.describeKept(desiredTopics, actualTopics, brokerCount),
                        SettingChanges.takeEvidence(context))
                .filter(line -> !line.isEmpty())
                .toArray(String[]::new);
    }
}
