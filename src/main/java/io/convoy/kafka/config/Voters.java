package io.convoy.kafka.config;

import io.convoy.plan.model.PlannedNode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Chooses the nodes that vote in a KRaft quorum. */
public final class Voters {

    /** Five voters tolerate two failures. Every further one only slows down each change of the metadata. */
    public static final int MOST = 5;

    private Voters() {}

    /** Returns at most so many nodes, spread evenly over the racks, in the order in which they were given. */
    public static List<PlannedNode> choose(List<PlannedNode> nodes, int most) {
        Map<String, Integer> perRack = new HashMap<>();
        Map<PlannedNode, Integer> placeInRack = new HashMap<>();
        nodes.forEach(node -> placeInRack.put(node, perRack.merge(node.rack(), 1, Integer::sum)));
        Set<PlannedNode> chosen = nodes.stream()
                .sorted(Comparator.comparing(node -> placeInRack.getOrDefault(node, 0)))
                .limit(most)
                .collect(Collectors.toSet());
        return nodes.stream().filter(chosen::contains).toList();
    }
}
