package io.convoy.kafka.guards;

import io.convoy.base.DurationText;
import io.convoy.execution.guard.StepObjections;
import io.convoy.execution.notes.StepObjection;
import io.convoy.execution.notes.Waiver;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.kafka.acls.TopicVisibility;
import io.convoy.kafka.model.InternalTopics;
import io.convoy.kafka.model.MovingNodes;
import io.convoy.kafka.twoclusters.EndOffsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Collects, by topic, the data that deleting one side of a two-cluster migration would lose. An override accepts each
 * loss as {@code topic:NAME}.
 */
final class TopicLosses {

    private static final String TYPE = "topic";
    private static final Duration RECHECK = Duration.ofSeconds(2);

    private final String datacenter;
    private final StepContext context;
    private final Map<String, String> details = new TreeMap<>();

    TopicLosses(String datacenter, StepContext context) {
        this.datacenter = datacenter;
        this.context = context;
    }

    /** Describes the loss of a cluster that cannot be read. */
    static StepObjection ofWholeCluster(String datacenter, String detail) {
        return StepObjection.loss("cluster", datacenter, detail);
    }

    /**
     * Compares the log directories with the topics that the strategy handles. Returns an outcome that holds the step
     * back if topics are hidden from Convoy.
     */
    Optional<Outcome> checkLogDirectories(ClusterContents contents) {
        TopicVisibility visibility =
                HiddenTopics.read(contents, contents.readBrokers().ids(), datacenter, context);
        visibility.bytesByTopic().forEach((topic, bytes) -> {
            if (bytes > 0 && InternalTopics.isDoubtful(topic)) {
                add(
                        topic,
                        "It holds records and has the name of an internal topic, so it was neither moved nor checked");
            }
        });
        MovingNodes nodes = MovingNodes.of(context.cluster());
        int expected = (datacenter.equals(nodes.source().name()) ? nodes.sources() : nodes.target()).size();
        return HiddenTopics.raise(visibility, expected, context);
    }

    void add(String topic, String detail) {
        details.putIfAbsent(topic, detail);
    }

    /** Adds the topics that have changed within the quiet time: their producers may write again. */
    void addRecentWrites(EndOffsets ends, Duration quiet) {
        ends.listChangedWithin(quiet, context.now())
                .forEach(topic -> add(
                        topic,
                        "It was written to or created within the last " + DurationText.format(quiet)
                                + "; further records would be lost"));
    }

    boolean isAccepted(String topic) {
        return Waiver.find(context.notes(), StepObjection.Kind.LOSS, TYPE + ":" + topic)
                .isPresent();
    }

    /**
     * Returns an outcome that holds the step back for the losses that no override has accepted and for the other
     * objections; empty if there are none.
     */
    Optional<Outcome> raise(String remedy, List<StepObjection> further) {
        List<StepObjection> objections = new ArrayList<>(further);
        details.forEach((topic, detail) -> objections.add(StepObjection.loss(TYPE, topic, detail)));
        return StepObjections.raise(
                context, "Nothing in " + datacenter + " is deleted yet. " + remedy, objections, RECHECK);
    }

    /** Returns a waiting outcome until the cluster has been observed for the whole quiet time. */
    Optional<Outcome> awaitQuiet(Instant firstRead, Duration quiet) {
        Duration watched = Duration.between(firstRead, context.now());
        return watched.compareTo(quiet) >= 0
                ? Optional.empty()
                : Optional.of(Outcome.waiting(
                        "Convoy has watched " + datacenter + " for writes for " + watched.toSeconds() + " of "
                                + quiet.toSeconds() + " s",
                        RECHECK));
    }

    static String describeBlindSpot(Duration quiet) {
        return "A producer that pauses for longer than " + DurationText.format(quiet)
                + ", and writes after this reading, is not seen.";
    }
}
