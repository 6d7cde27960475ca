package io.convoy.engine.kafka.guards;

import io.convoy.common.base.DurationText;
import io.convoy.engine.kafka.acls.TopicVisibility;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.InternalTopics;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.twoclusters.EndOffsets;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.TwoClusterStep;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Collects, by topic, the data that would be lost by deleting the old or the new cluster of a migration between two
 * clusters. Each loss blocks the deletion until it is resolved, or until an operator accepts it by overriding the step
 * with the name {@code topic:NAME}.
 */
final class TopicLosses {

    private static final String TYPE = "topic";
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(2);

    private final String datacenter;
    private final boolean keepsCluster;
    private final StepContext context;
    private final Map<String, String> detailsByTopic = new TreeMap<>();
    private final List<Integer> silentBrokers = new ArrayList<>();

    TopicLosses(String datacenter, StepContext context) {
        this(datacenter, false, context);
    }

    TopicLosses(String datacenter, Step step, StepContext context) {
        this(datacenter, step instanceof TwoClusterStep.LeaveSource, context);
    }

    private TopicLosses(String datacenter, boolean keepsCluster, StepContext context) {
        this.datacenter = datacenter;
        this.keepsCluster = keepsCluster;
        this.context = context;
    }

    String nameLastCheck() {
        return "End offsets of " + datacenter + " at the last check" + (keepsCluster ? "" : " before its deletion");
    }

    /**
     * Returns an objection that stands for the loss of all data in the Kafka cluster in this datacenter. It applies
     * when the cluster cannot be read and checked topic by topic. An operator must then accept the loss before the
     * cluster is deleted.
     */
    static StepObjection ofWholeCluster(String datacenter, String detail) {
        return StepObjection.loss("cluster", datacenter, detail);
    }

    /**
     * Searches the brokers' log directories for topics that the migration has skipped. Topics with internal-looking
     * names are never migrated, so one that holds data and may belong to an application is recorded as a possible loss.
     * Returns an outcome that holds the step back if ACLs hide topics from Convoy; empty otherwise.
     */
    Optional<Outcome> checkLogDirectories(ClusterContents contents) {
        if (ExistingTarget.isAt(context.cluster(), datacenter)) {
            // Only topics that the run knows by their ids are deleted there.
            return Optional.empty();
        }
        if (keepsCluster) {
            return HiddenTopics.checkKeptSource(contents, context);
        }
        TopicVisibility visibility =
                HiddenTopics.readVisibility(contents, contents.readBrokers().ids(), datacenter, context);
        visibility.brokers().stream()
                .filter(broker ->
                        broker.failure().isPresent() && broker.bytesByTopic().isEmpty())
                .forEach(broker -> silentBrokers.add(broker.id()));
        visibility.bytesByTopic().forEach((topic, bytes) -> {
            if (bytes > 0 && InternalTopics.isPossiblyUserTopic(topic)) {
                add(
                        topic,
                        "It holds records and has the name of an internal topic, so it was neither moved nor checked");
            }
        });
        MigrationNodes nodes = MigrationNodes.of(context.cluster());
        int expectedBrokers =
                (datacenter.equals(nodes.source().name()) ? nodes.sourceNodes() : nodes.targetNodes()).size();
        return HiddenTopics.raiseObjections(visibility, expectedBrokers, context);
    }

    void add(String topic, String detail) {
        detailsByTopic.putIfAbsent(topic, detail);
    }

    /**
     * Adds a possible loss for each topic that was written to or created within the last {@code quietTime}, because its
     * producers may still be active.
     */
    void addRecentWrites(EndOffsets ends, Duration quietTime) {
        ends.listChangedWithin(quietTime, context.now())
                .forEach(topic -> add(
                        topic,
                        "It was written to or created within the last " + DurationText.format(quietTime)
                                + "; further records would be lost"));
    }

    boolean isAccepted(String topic) {
        return Waiver.find(context.notes(), StepObjection.Kind.LOSS, TYPE + ":" + topic)
                .isPresent();
    }

    /**
     * Returns an outcome that delays the deletion until an operator has accepted every possible data loss, or empty if
     * the deletion may proceed. The losses are those recorded in this object, one per topic, and those in {@code
     * otherObjections}.
     *
     * @throws UnreachableKafkaException if there is no objection, but a live broker has not shown its log directories
     */
    Optional<Outcome> raiseObjections(String remedy, List<StepObjection> otherObjections) {
        List<StepObjection> objections = new ArrayList<>(otherObjections);
        detailsByTopic.forEach((topic, detail) -> objections.add(StepObjection.loss(TYPE, topic, detail)));
        Optional<Outcome> outcome = StepObjections.raise(
                KafkaCode.RECORDS_WOULD_BE_LOST,
                context,
                (keepsCluster
                                ? "The move cannot leave " + datacenter + " yet. "
                                : "Nothing in " + datacenter + " is deleted yet. ")
                        + remedy,
                objections,
                RECHECK_INTERVAL);
        if (outcome.isEmpty() && !silentBrokers.isEmpty()) {
            throw new UnreachableKafkaException(
                    "The log directories of brokers " + silentBrokers + " in " + datacenter + " cannot be read");
        }
        return outcome;
    }

    /**
     * Returns an outcome that makes the step wait until Convoy has watched the cluster for writes for at least {@code
     * quietTime} since {@code firstRead}; empty after that.
     */
    Optional<Outcome> awaitQuiet(Instant firstRead, Duration quietTime) {
        Duration observedTime = Duration.between(firstRead, context.now());
        return observedTime.compareTo(quietTime) >= 0
                ? Optional.empty()
                : Optional.of(Outcome.waiting(
                        "Convoy has watched " + datacenter + " for writes for " + observedTime.toSeconds() + " of "
                                + quietTime.toSeconds() + " s",
                        RECHECK_INTERVAL));
    }

    static String describeBlindSpot(Duration quietTime) {
        return "A producer that pauses for longer than " + DurationText.format(quietTime)
                + ", and writes after this reading, is not seen.";
    }
}
