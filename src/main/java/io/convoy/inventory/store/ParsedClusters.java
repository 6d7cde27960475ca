package io.convoy.inventory.store;

import io.convoy.base.ClusterName;
import io.convoy.base.Digest;
import io.convoy.inventory.document.ClusterDocument;
import io.convoy.inventory.model.Cluster;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Caches the parsed form of each cluster's latest document, so that listings do not parse thousands of documents
 * repeatedly.
 */
final class ParsedClusters {

    private record Reading(Digest digest, Cluster cluster) {}

    private final Map<ClusterName, Reading> readings = new ConcurrentHashMap<>();

    Cluster get(ClusterName name, Digest digest, ClusterDocument document) {
        Reading reading = readings.get(name);
        if (reading == null || !reading.digest().equals(digest)) {
            reading = new Reading(digest, document.cluster());
            readings.put(name, reading);
        }
        return reading.cluster();
    }
}
