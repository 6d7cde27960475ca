package io.convoy.kafka.sharedcluster;

import io.convoy.base.ByteSize;
import io.convoy.inventory.model.Plurals;
import io.convoy.kafka.config.BrokerTemplate;
import io.convoy.kafka.config.Retirements;
import io.convoy.kafka.measurements.MeasurementDrafts;
import io.convoy.kafka.model.Objection;
import io.convoy.kafka.reassignment.CopyTime;
import io.convoy.kafka.reassignment.Crossing;
import io.convoy.kafka.reassignment.ReassignmentPreview;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.plan.model.KafkaStep.CheckPartitions;
import io.convoy.plan.model.KafkaStep.JoinBrokers;
import io.convoy.plan.model.KafkaStep.LeaveBrokers;
import io.convoy.plan.model.KafkaStep.MovePartitions;
import io.convoy.plan.model.StepDraft;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Builds the plan of the shared-cluster strategy: new brokers join the cluster and take over the partitions, and the
 * old brokers leave. The controllers or ZooKeeper servers are replaced too. Record order and group offsets are
 * preserved, because it remains one cluster throughout.
 */
public final class SharedClusterPlan {

    public static final String STRATEGY = "kafka-shared-cluster";
    public static final String SOFTWARE = BrokerTemplate.SOFTWARE;

    private static final Duration LOOK = Duration.ofSeconds(10);
    private static final Duration PER_NODE = Duration.ofMinutes(1);
    private static final Duration PEOPLE = Duration.ofMinutes(15);
    private static final Duration PEOPLE_AT_MOST = Duration.ofDays(7);
    private static final Duration SETTLING = Duration.ofMinutes(1);

    /** The number of partitions that a broker copies at a time. */
    public static final int BATCH = 3;

    private SharedClusterPlan() {}

    public static ChangePlan of(String fleet, SharedClusterMigration move) {
        Optional<ReassignmentPreview> preview = preview(move);
        ChangePlan plan = new ChangePlan(
                fleet,
                move.nodes().cluster().name(),
                STRATEGY,
                summary(move),
                KafkaFindings.of(move, preview),
                KafkaFacts.of(move),
                StepDraft.assignIds(drafts(move, duration(move, preview))));
        return plan.withOverview(KafkaOverview.of(move.nodes(), move.observed()));
    }

    /** Returns the current blockers of the migration, with the same text as the plan's blocking findings. */
    public static List<Objection> objections(SharedClusterMigration move) {
        return KafkaFindings.of(move, preview(move)).stream()
                .filter(finding -> finding.severity() == Finding.Severity.BLOCKER)
                .map(finding -> new Objection(finding.message(), finding.remedy()))
                .toList();
    }

    private static Optional<ReassignmentPreview> preview(SharedClusterMigration move) {
        return move.observed()
                .map(view -> ReassignmentPreview.of(
                        view,
                        move.sourceIds(),
                        move.destinations(),
                        move.nodes().crossesALink() ? Crossing.ONCE : Crossing.EVERY_REPLICA,
                        move.traffic()));
    }

    /**
     * Builds all steps in order.
     *
     * @param copyDuration the expected duration of the step that moves partitions
     */
    private static List<StepDraft> drafts(SharedClusterMigration move, Duration copying) {
        List<StepDraft> drafts = new ArrayList<>(List.of(check(move)));
        move.zookeeper().ifPresent(servers -> drafts.addAll(ZooKeeperDrafts.observers(move, servers)));
        Optional<ControllerDrafts> controllers = ControllerDrafts.of(move);
        MeasurementDrafts measurements = MeasurementDrafts.ofSharedCluster();
        controllers.map(ControllerDrafts::first).ifPresent(drafts::addAll);
        controllers.map(ControllerDrafts::provision).ifPresent(drafts::addAll);
        drafts.addAll(
                List.of(provision(move), join(move), measurements.before("partitions"), partitions(move, copying)));
        controllers.map(ControllerDrafts::share).ifPresent(drafts::add);
        drafts.addAll(CutoverDrafts.of(move));
        drafts.add(measurements.after("cutover"));
        drafts.add(pointOfNoReturn(move));
        drafts.addAll(List.of(retire(move), leave(move)));
        CutoverDrafts.afterRetirement(move).ifPresent(drafts::add);
        controllers.map(ControllerDrafts::afterBrokersHaveGone).ifPresent(drafts::addAll);
        move.zookeeper().ifPresent(servers -> drafts.addAll(ZooKeeperDrafts.separation(move, servers)));
        return drafts;
    }

    private static String summary(SharedClusterMigration move) {
        String source = move.nodes().source().name();
        String target = move.nodes().destination().name();
        String sketch = move.observed().isPresent()
                ? ""
                : "A sketch from the inventory alone, because Convoy could not observe the cluster. ";
        return sketch + "The brokers of " + target + " join the cluster beside those of " + source
                + " and take over every partition, and their controllers or ZooKeeper servers take over the metadata."
                + " Then the clients' bootstrap servers change, and " + source
                + " leaves. It stays one cluster all the time: records keep their order and groups keep their offsets."
                + " Until the point of no return every step can be rolled back.";
    }

    private static StepDraft check(SharedClusterMigration move) {
        return StepDraft.of(
                        "preflight",
                        "check-partitions",
                        "Check that partitions can be moved",
                        new CheckPartitions(move.sourceIds()),
                        LOOK)
                .withReason("A partition that is offline, below min.insync.replicas, or being reassigned by someone else"
                        + " cannot be moved without risk, and the new brokers need racks enough for its replicas.")
                .notUndone("This step changes nothing.");
    }

    private static StepDraft provision(SharedClusterMigration move) {
        String target = move.nodes().destination().name();
        ProvisionNodes step = BrokerSettings.brokers(move);
        return StepDraft.of(
                        "provision",
                        "provision-" + target,
                        "Start " + Plurals.format(move.destinations().size(), "broker") + " of " + target,
                        step,
                        PER_NODE.multipliedBy(move.destinations().size()))
                .withReason("They get the listeners and settings of the old ones. A broker without the listener that"
                        + " brokers use between each other starts, but breaks the controller.")
                .undoneBy(Retirements.undoing(step), "The new brokers are deleted; they hold no data any more.");
    }

    private static StepDraft join(SharedClusterMigration move) {
        String target = move.nodes().destination().name();
        return StepDraft.of(
                        "provision",
                        "join-" + target,
                        "Check the brokers of " + target + " and their settings",
                        new JoinBrokers(
                                target,
                                move.destinations(),
                                Optional.of(BrokerSettings.template(move).plannedDifferences())),
                        PER_NODE)
                .withReason(
                        "A broker applies its own settings to the partitions that it gets. With a shorter retention it would"
                                + " delete records, without the authorizer it would let every client in, and in the wrong rack it"
                                + " would break the placement of replicas.")
                .notUndone("This step changes nothing. Brokers are unregistered when they are deleted.");
    }

    private static StepDraft partitions(SharedClusterMigration move, Duration copying) {
        boolean once = move.nodes().crossesALink();
        return StepDraft.of(
                        "partitions",
                        "move-partitions",
                        "Move every partition to " + move.nodes().destination().name(),
                        new MovePartitions(move.sourceIds(), move.destinationIds(), once, BATCH, move.throttle()),
                        copying)
                .withReason((once
                                ? "One replica of each partition crosses the link and becomes leader; the others copy"
                                        + " from it locally. This sends a third of the bytes over the link."
                                : "All new replicas are in place before any leader moves.")
                        + " Up to " + BATCH
                        + " partitions at a time per broker "
                        + ProducerWaits.of(move).words() + "; a replica is"
                        + " dropped only when min.insync.replicas others are in sync."
                        + move.throttle().map(SharedClusterPlan::throttled).orElse(""))
                .undoneBy(
                        new MovePartitions(move.destinationIds(), move.sourceIds(), once, BATCH, move.throttle()),
                        "Every partition returns to the brokers where it was. Dropped replicas are copied back.");
    }

    private static String throttled(long bytesPerSecond) {
        return " Each broker uses at most " + new ByteSize(bytesPerSecond)
                + " a second for copies from the old brokers, so that clients keep the rest: less while other"
                + " partitions lag, and up to twice as much while clients write so fast that a copy would never end."
                + " Copies between the new brokers are not throttled.";
    }

    /**
     * Estimates how long moving the partitions takes. Without a trial plan, it assumes that the inventory's data size
     * is spread evenly over the new brokers.
     */
    private static Duration duration(SharedClusterMigration move, Optional<ReassignmentPreview> preview) {
        CopyTime copies = preview.flatMap(ReassignmentPreview::copies).orElseGet(() -> {
            long all = move.nodes().cluster().dataSize().map(ByteSize::bytes).orElse(0L);
            long most = all / Math.max(1, move.nodes().target().size());
            return new CopyTime(most, most, 0);
        });
        return SETTLING.plus(copies.at(new LinkSpeed(move).rates()));
    }

    private static StepDraft pointOfNoReturn(SharedClusterMigration move) {
        String source = move.nodes().source().name();
        return StepDraft.of(
                        "point of no return",
                        "point-of-no-return",
                        "Give up the brokers of " + source,
                        new PointOfNoReturn("From here on the brokers of " + source
                                + " are stopped and their disks are deleted. A client that is switched off now must"
                                + " not come back with only their addresses."),
                        PEOPLE)
                .withReason("Their partitions have moved, but going back would mean creating the brokers again.")
                .notUndone("This is the point of no return.")
                .withTimeLimit(PEOPLE_AT_MOST);
    }

    private static StepDraft retire(SharedClusterMigration move) {
        String source = move.nodes().source().name();
        return StepDraft.of(
                        "retirement",
                        "retire-" + source,
                        "Stop the brokers of " + source,
                        Retirements.ofOldBrokers(
                                move.nodes(), move.numberedSources(), move.inherited(), move.observed()),
                        PER_NODE.multipliedBy(move.sources().size()))
                .withReason("Right before they stop, Convoy checks again for replicas and for clients, and first moves"
                        + " partitions that were created in the meantime."
                        + (move.quorum().isEmpty()
                                ? ""
                                : " Those that vote stop one at a time, the active one last, and lose their votes"
                                        + " (kafka-metadata-quorum.sh remove-controller) before they are deleted."))
                .notUndone("The point of no return has been passed.");
    }

    private static StepDraft leave(SharedClusterMigration move) {
        String source = move.nodes().source().name();
        return StepDraft.of(
                        "retirement",
                        "leave-" + source,
                        move.zookeeper().isPresent()
                                ? "Check that the brokers of " + source + " have left"
                                : "Unregister the brokers of " + source,
                        new LeaveBrokers(
                                source, move.sources(), move.zookeeper().map(servers -> true)),
                        LOOK)
                .withReason(
                        "A stopped broker that is still registered counts when topics are created, and shows up as down.")
                .notUndone("The point of no return has been passed.");
    }
}
