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

    /** Five voters tolerate two failures. More voters only slow down every metadata change. */
    public static final int MOST = 5;

    private Voters() {}

    /** Returns at most {@code maxVoters} nodes, spread evenly over the racks, in their original order. */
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
