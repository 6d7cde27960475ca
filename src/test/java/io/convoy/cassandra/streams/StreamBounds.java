package io.convoy.cassandra.streams;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes lower bounds for the duration of a rebuild, by assuming that the source with the most data sends without a
 * pause.
 */
public final class StreamBounds {

    private StreamBounds() {}

    /** Returns the lower bound for Convoy's source selection. */
    public static double least(List<KeyspaceToRebuild> keyspaces, double bytesPerSecond) {
        return seconds(keyspaces, SourceRule.CONVOY, bytesPerSecond);
    }

    /** Returns the lower bound for plain rebuild. It is also the actual duration if all nodes start at once. */
    public static double plain(List<KeyspaceToRebuild> keyspaces, double bytesPerSecond) {
        return seconds(keyspaces, SourceRule.PLAIN, bytesPerSecond);
    }

    private static double seconds(List<KeyspaceToRebuild> keyspaces, SourceRule rule, double bytesPerSecond) {
        Map<String, Double> toSend = new HashMap<>();
        KeyspaceToRebuild first = keyspaces.get(0);
        double all = keyspaces.stream().mapToDouble(KeyspaceToRebuild::bytesPerNode).sum();
        DefaultSourceAssignment usual = first.defaultAssignment();
        for (int range = 0; range < usual.ranges().size(); range++) {
            QuorumCover cover = usual.ring().createQuorumCover(usual.ranges().get(range), usual.rebuildNodes());
            double bytes = first.estimateRangeBytes(range) * all / first.bytesPerNode();
            rule.reads(cover, usual).stream()
                    .forEach(read -> toSend.merge(
                            cover.sources().get(read % cover.sources().size()), bytes, Double::sum));
        }
        return toSend.values().stream().mapToDouble(load -> load).max().orElse(0) / bytesPerSecond;
    }
}
