package io.convoy.kafka.twoclusters;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Plurals;
import io.convoy.kafka.client.ClusterEndpointAdmin;
import io.convoy.kafka.client.DestinationInUse;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.model.Objection;
import io.convoy.kafka.model.TopicShape;
import io.convoy.plan.model.TwoClusterStep.MakeTopics;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;

/**
 * Creates the source's topics in the destination. It first creates them with default settings, and then aligns their
 * partition counts and configurations.
 */
@Singleton
class MakeTopicsHandler implements StatelessHandler<MakeTopics> {

    private static final Duration SOON = Duration.ofSeconds(1);
    /** A single request for thousands of topics would exceed the request timeout. */
    private static final int AT_A_TIME = 200;

    private final KafkaConnections links;

    MakeTopicsHandler(KafkaConnections links) {
        this.links = links;
    }

    @Override
    public Class<MakeTopics> stepType() {
        return MakeTopics.class;
    }

    @Override
    public Outcome advance(MakeTopics step, StepContext context) {
        DestinationInUse.keep(context.notes());
        List<TopicShape> wanted = TopicCopy.listWanted(
                links.side(context.cluster(), step.source()).topics(), step);
        ClusterEndpointAdmin destination = links.side(context.cluster(), step.destination());
        int brokers = destination.brokers().ids().size();
        TopicCopy copy = TopicCopy.of(wanted, destination.topics(), brokers);
        if (!copy.conflicts().isEmpty()) {
            return Outcome.giveUp("Topics in " + step.destination() + " already exist with a different number of"
                    + " partitions: "
                    + Objection.names(copy.conflicts()));
        }
        if (copy.isDone()) {
            return Outcome.done(evidence(step, wanted, copy, brokers));
        }
        carryOut(copy, destination);
        return Outcome.waiting(
                copy.create().size() + " topics to make, " + copy.grow().size() + " to grow and "
                        + copy.configure().size() + " to configure, of " + wanted.size(),
                SOON);
    }

    private static void carryOut(TopicCopy copy, ClusterEndpointAdmin destination) {
        if (!copy.create().isEmpty()) {
            destination.create(copy.create().stream().limit(AT_A_TIME).toList());
            return;
        }
        if (!copy.grow().isEmpty()) {
            destination.grow(copy.grow());
        }
        if (!copy.configure().isEmpty()) {
            destination.configure(copy.configure());
        }
    }

    private static String[] evidence(MakeTopics step, List<TopicShape> wanted, TopicCopy copy, int brokers) {
        List<String> fewer = wanted.stream()
                .filter(topic -> topic.replicationFactor() > brokers)
                .map(TopicShape::name)
                .toList();
        return java.util.stream.Stream.of(
                        Plurals.format(wanted.size(), "topic") + " with "
                                + wanted.stream()
                                        .mapToInt(TopicShape::partitions)
                                        .sum()
                                + " partitions exist, with the same configuration"
                                + step.forCopies()
                                        .map(settings -> " except that copies have " + settings)
                                        .orElse(""),
                        fewer.isEmpty()
                                ? ""
                                : "With " + brokers + " replicas only, because there are no more brokers: "
                                        + Objection.names(fewer),
                        copy.unknown().isEmpty()
                                ? ""
                                : "Settings that its version does not support: " + Objection.names(copy.unknown()))
                .filter(line -> !line.isEmpty())
                .toArray(String[]::new);
    }
}
