package io.convoy.engine.kafka.planning;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.DurationText;
import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.twoclusters.MirrorSettings;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration;
import io.convoy.migration.plan.model.DataWork;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Estimates how long the MirrorMaker workers need to copy the source, and recommends more workers if that exceeds a
 * day.
 *
 * @param brokerCount the number of destination brokers; each broker's machine can host one worker
 * @param dataSize the size of the source, counting one replica of each partition
 * @param writeRate the bytes per second that producers add, which the workers must copy as well
 */
record MirrorWorkerSizing(int workerCount, int brokerCount, ByteSize dataSize, ByteSize writeRate) {

    /**
     * The assumed throughput of one worker. It is conservative, because a worker decompresses and recompresses every
     * record.
     */
    private static final ByteSize BYTES_PER_SECOND = DataWork.MIRROR.defaultRate();

    private static final Duration STARTUP_TIME = Duration.ofMinutes(1);
    private static final long BYTES_PER_DAY =
            BYTES_PER_SECOND.bytes() * Duration.ofDays(1).toSeconds();

    static MirrorWorkerSizing of(MirrorSettings mirror) {
        TwoClusterMigration migration = mirror.migration();
        return new MirrorWorkerSizing(
                mirror.workers().size(),
                migration.nodes().targetNodes().size(),
                migration
                        .sourceState()
                        .map(snapshot -> snapshot.view().dataSize())
                        .orElse(new ByteSize(0)),
                migration
                        .sourceState()
                        .map(TwoClusterMigration.SourceState::writeRate)
                        .orElse(new ByteSize(0)));
    }

    /** A plan that cannot catch up is blocked, and shows the time for the present data alone. */
    Duration estimateCopyTime() {
        return STARTUP_TIME.plusSeconds(dataSize.bytes() / (throughput() - (canCatchUp() ? writeRate.bytes() : 0)));
    }

    private long throughput() {
        return BYTES_PER_SECOND.bytes() * Math.max(1, workerCount);
    }

    private boolean canCatchUp() {
        return throughput() > writeRate.bytes();
    }

    private int countWorkersForOneDay() {
        return (int) ((dataSize.bytes() + writeRate.bytes() * Duration.ofDays(1).toSeconds()) / BYTES_PER_DAY + 1);
    }

    /** A lag is only known to within a factor of two, so the retention must cover twice the copy. */
    Optional<Finding> findShortTombstoneRetention(List<TopicDefinition> topics) {
        Duration needed = estimateCopyTime().minus(STARTUP_TIME).multipliedBy(2);
        List<String> names = topics.stream()
                .filter(topic ->
                        topic.isCompacted() && topic.tombstoneRetention().compareTo(needed) < 0)
                .map(TopicDefinition::name)
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(new Finding(
                        Severity.WARNING,
                        "tombstones",
                        "The first copy may outlast the tombstones of " + MigrationBlocker.abbreviateList(names)
                                + ". Their copies could keep deleted keys, so their clients would wait until Convoy has read them again.",
                        "Before the run, raise delete.retention.ms of these topics to at least "
                                + DurationText.format(needed) + "."));
    }

    List<Finding> findings() {
        MirrorWorkerSizing recommended = new MirrorWorkerSizing(
                Math.min(brokerCount, countWorkersForOneDay()), brokerCount, dataSize, writeRate);
        if (!canCatchUp()) {
            return List.of(
                    placementFinding(),
                    neverCatchesUpFinding(
                            recommended.canCatchUp()
                                    ? recommended.describeSetting()
                                    : "Each worker needs a new broker's machine. Give the target "
                                            + (writeRate.bytes() / BYTES_PER_SECOND.bytes() + 1)
                                            + " or more brokers and as many 'mirrorWorkers', or choose another strategy."));
        }
        return recommended.workerCount() > workerCount
                ? List.of(placementFinding(), tooFewWorkersFinding(recommended))
                : List.of(placementFinding());
    }

    /** Returns the findings for workers on machines of their own, as an existing destination has them. */
    List<Finding> findingsForOwnMachines() {
        if (workerCount == 0) {
            return List.of(new Finding(
                    Severity.BLOCKER,
                    "target.workers",
                    "MirrorMaker cannot run on the brokers of an existing cluster.",
                    "List its machines in target.workers, each with a name and an address."));
        }
        if (!canCatchUp()) {
            return List.of(neverCatchesUpFinding(
                    "Add machines to target.workers: " + countWorkersForOneDay() + " would catch up within a day."));
        }
        return List.of(
                new Finding(
                        countWorkersForOneDay() > workerCount ? Severity.WARNING : Severity.NOTE,
                        "MirrorMaker",
                        "It runs as " + Plurals.format(workerCount, "worker") + " on port " + MirrorSettings.PORT
                                + ", each copying about " + new ByteSize(BYTES_PER_DAY)
                                + " a day. ",
                        "Place them near the destination, and add machines to target.workers if the copy would take too long."));
    }

    private Finding placementFinding() {
        return new Finding(
                Severity.NOTE,
                "MirrorMaker",
                "It runs as " + Plurals.format(workerCount, "worker")
                        + ". A worker shares the machine of a new broker, and listens on port " + MirrorSettings.PORT
                        + ".",
                "Make sure that it can reach the old brokers from there"
                        + (workerCount > 1 ? ", and the other workers." : "."));
    }

    private Finding tooFewWorkersFinding(MirrorWorkerSizing recommended) {
        return new Finding(
                Severity.WARNING,
                "MirrorMaker",
                Plurals.format(workerCount, "worker") + " would copy " + dataSize + " for "
                        + DurationText.format(estimateCopyTime()) + ", at " + BYTES_PER_SECOND
                        + " a second each, while producers go on writing.",
                recommended.describeSetting());
    }

    private String describeSetting() {
        return "Set 'mirrorWorkers: " + workerCount + "' in the target: " + DurationText.format(estimateCopyTime())
                + ".";
    }

    private Finding neverCatchesUpFinding(String remedy) {
        return new Finding(
                Severity.BLOCKER,
                "MirrorMaker",
                "Producers have lately written " + writeRate + " a second. At " + BYTES_PER_SECOND + " a second each, "
                        + Plurals.format(workerCount, "worker") + " would never catch up.",
                remedy);
    }
}
