package io.convoy.kafka.planning;

import io.convoy.base.ByteSize;
import io.convoy.base.DurationText;
import io.convoy.inventory.model.Plurals;
import io.convoy.kafka.twoclusters.MirrorSettings;
import io.convoy.kafka.twoclusters.TwoClusterMigration;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.Finding.Severity;
import java.time.Duration;
import java.util.List;

/**
 * Estimates how long the MirrorMaker workers need to copy the source, and recommends more workers if that exceeds a
 * day.
 *
 * @param brokerCount the number of destination brokers; each broker's machine can host one worker
 * @param dataSize the size of the source, counting one replica of each partition
 */
record MirrorWorkers(int count, int brokers, ByteSize data) {

    /**
     * The assumed throughput of one worker. It is conservative, because a worker decompresses and recompresses every
     * record.
     */
    private static final ByteSize A_SECOND = ByteSize.parse("20MiB");

    private static final Duration START = Duration.ofMinutes(1);
    private static final long A_DAY = A_SECOND.bytes() * Duration.ofDays(1).toSeconds();

    static MirrorWorkers of(MirrorSettings mirror) {
        TwoClusterMigration move = mirror.move();
        return new MirrorWorkers(
                mirror.workers().size(),
                move.nodes().target().size(),
                move.seen().map(seen -> seen.view().data()).orElse(new ByteSize(0)));
    }

    Duration copying() {
        return START.plusSeconds(data.bytes() / A_SECOND.bytes() / Math.max(1, count));
    }

    List<Finding> findings() {
        int enough = (int) Math.min(brokers, data.bytes() / A_DAY + 1);
        return enough > count ? List.of(place(), tooFew(new MirrorWorkers(enough, brokers, data))) : List.of(place());
    }

    private Finding place() {
        return new Finding(
                Severity.NOTE,
                "MirrorMaker",
                "It runs as " + Plurals.format(count, "worker")
                        + ". A worker shares the machine of a new broker, and listens on port " + MirrorSettings.PORT
                        + ".",
                "Make sure that it can reach the old brokers from there"
                        + (count > 1 ? ", and the other workers." : "."));
    }

    private Finding tooFew(MirrorWorkers more) {
        return new Finding(
                Severity.WARNING,
                "MirrorMaker",
                Plurals.format(count, "worker") + " would copy " + data + " for " + DurationText.format(copying()) + ", at "
                        + A_SECOND + " a second each, while producers go on writing.",
                "Set 'mirrorWorkers: " + more.count + "' in the target: " + DurationText.format(more.copying()) + ".");
    }
}
