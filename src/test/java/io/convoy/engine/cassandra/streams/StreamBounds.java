package io.convoy.engine.cassandra.streams;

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
    public static double minSecondsForConvoy(List<KeyspaceToRebuild> keyspaces, double bytesPerSecond) {
        return busiestSourceSeconds(keyspaces, SourceRule.CONVOY, bytesPerSecond);
    }

    /** Returns the lower bound for plain rebuild. It is also the actual duration if all nodes start at once. */
    public static double secondsForPlainRebuild(List<KeyspaceToRebuild> keyspaces, double bytesPerSecond) {
        return busiestSourceSeconds(keyspaces, SourceRule.PLAIN, bytesPerSecond);
    }

    private static double busiestSourceSeconds(
            List<KeyspaceToRebuild> keyspaces, SourceRule rule, double bytesPerSecond) {
        Map<String, Double> bytesBySource = new HashMap<>();
        KeyspaceToRebuild firstKeyspace = keyspaces.get(0);
        double totalBytes =
                keyspaces.stream().mapToDouble(KeyspaceToRebuild::bytesPerNode).sum();
        DefaultSourceAssignment assignment = firstKeyspace.defaultAssignment();
        for (int range = 0; range < assignment.ranges().size(); range++) {
            QuorumCover cover = assignment.coverOf(range);
            double bytes = firstKeyspace.estimateRangeBytes(range) * totalBytes / firstKeyspace.bytesPerNode();
            rule.selectReads(cover, assignment).stream()
                    .forEach(read -> bytesBySource.merge(
                            cover.sources().get(read % cover.sources().size()), bytes, Double::sum));
        }
        return bytesBySource.values().stream().mapToDouble(load -> load).max().orElse(0) / bytesPerSecond;
    }
}
