package io.convoy.inventory.store;

import io.convoy.common.base.ClusterName;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterNotes;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A cluster's own entry, and the entry that results when rules have filled its gaps. Everything else in Convoy reads the latter.
 *
 * @param origins where each added value came from, by its path, such as {@code access.jmx.port}
 * @param notes what the rules could not do for this cluster
 */
public record ResolvedCluster(Cluster own, Cluster effective, Map<String, String> origins, List<String> notes) {

    public ResolvedCluster {
        origins = Collections.unmodifiableMap(new TreeMap<>(origins));
        notes = List.copyOf(notes);
    }

    public static ResolvedCluster withoutRules(Cluster cluster) {
        return new ResolvedCluster(cluster, cluster, Map.of(), List.of());
    }

    public ClusterName name() {
        return own.name();
    }

    boolean isAffectedByRules() {
        return !own.equals(effective) || !notes.isEmpty();
    }

    /** Returns each note once, preceded by the clusters that have it. */
    public static List<String> summarizeNotes(List<ResolvedCluster> clusters) {
        ClusterNotes notes = new ClusterNotes();
        clusters.forEach(cluster -> cluster.notes.forEach(note -> notes.add(cluster.name(), note)));
        return notes.toLines();
    }
}
