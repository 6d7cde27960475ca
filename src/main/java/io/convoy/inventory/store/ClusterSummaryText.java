package io.convoy.inventory.store;

import io.convoy.common.base.Plurals;
import io.convoy.inventory.document.ClusterDocument;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.UndiscoveredFact;
import java.util.stream.Collectors;

/**
 * Summarizes a cluster in one line for the lists of added and removed clusters, as in {@code cassandra 4.1.10, 12 nodes
 * in aws/us-east-1}.
 */
final class ClusterSummaryText {

    private ClusterSummaryText() {}

    static String summarize(Cluster cluster) {
        String locations = cluster.datacenters().stream()
                .map(datacenter -> datacenter.provider() + "/" + datacenter.region())
                .distinct()
                .collect(Collectors.joining(", "));
        return cluster.kind().word() + " "
                + (UndiscoveredFact.VERSION.isOpenIn(cluster) ? "of an unknown version" : cluster.version()) + ", "
                + (UndiscoveredFact.NODES.isOpenIn(cluster)
                        ? "undiscovered nodes"
                        : Plurals.format(cluster.nodeCount(), "node"))
                + " in " + locations
                + cluster.dataSize().map(size -> ", " + size).orElse("");
    }

    /** Summarizes a stored cluster, or returns "cannot be read" if its document is corrupt. */
    static String summarize(ClusterDocument document) {
        try {
            return summarize(document.toCluster());
        } catch (IllegalStateException e) {
            return "cannot be read";
        }
    }
}
