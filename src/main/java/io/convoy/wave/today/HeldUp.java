package io.convoy.wave.today;

import java.time.Duration;

/**
 * The work that cannot start until an action item is resolved.
 *
 * @param clusterCount the number of blocked clusters
 * @param longestChain the duration of the longest sequence of their migrations
 */
public record HeldUp(int clusters, Duration work) implements Comparable<HeldUp> {

    static final HeldUp NOTHING = new HeldUp(0, Duration.ZERO);

    @Override
    public int compareTo(HeldUp other) {
        int byClusters = Integer.compare(clusters, other.clusters);
        return byClusters == 0 ? work.compareTo(other.work) : byClusters;
    }
}
