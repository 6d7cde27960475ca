package io.convoy.inventory.model;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Texts;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Collects notes about clusters, so that each is reported once. */
public final class ClusterNotes {

    private static final int MAX_NAMES = 10;

    private final Map<String, Set<ClusterName>> namesByNote = new TreeMap<>();

    public void add(ClusterName cluster, String note) {
        namesByNote.computeIfAbsent(note, key -> new LinkedHashSet<>()).add(cluster);
    }

    /** Returns each note, preceded by the clusters that have it. */
    public List<String> toLines() {
        return namesByNote.entrySet().stream()
                .map(entry -> Texts.abbreviateList(entry.getValue(), MAX_NAMES) + ": " + entry.getKey())
                .toList();
    }
}
