package io.convoy.engine.cassandra.baseline;

import io.convoy.inventory.model.Cluster;
import java.time.Duration;

/** Decides whether stopped clients can wait for a comparison of all data. */
public final class DowntimeBound {
    /** Applies unless the target has its own bound. */
    private static final Duration DEFAULT = Duration.ofMinutes(15);

    private DowntimeBound() {}

    public static boolean allowsFullPass(Cluster cluster, UnprovenRanges unproven) {
        return allowsPasses(1, cluster, unproven);
    }

    /** A repair of all data builds the same trees as the comparison that follows it. */
    public static boolean allowsRepairAndFullPass(Cluster cluster, UnprovenRanges unproven) {
        return allowsPasses(2, cluster, unproven);
    }

    private static boolean allowsPasses(int passes, Cluster cluster, UnprovenRanges unproven) {
        return unproven.isSmallCluster()
                && unproven.canCompareAllWithin(cluster.target()
                        .flatMap(target -> target.clients().longestDowntime())
                        .orElse(DEFAULT)
                        .dividedBy(passes));
    }
}
