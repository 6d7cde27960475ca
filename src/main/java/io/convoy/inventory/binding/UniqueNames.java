package io.convoy.inventory.binding;

import io.convoy.inventory.file.Place;
import io.convoy.inventory.file.Problems;
import io.convoy.inventory.model.Node;
import java.util.HashMap;
import java.util.Map;

/** Checks that the datacenter names, node names and addresses within one cluster are unique. */
final class UniqueNames {

    /**
     * The maximum number of nodes in a cluster and its target. It exceeds any real cluster, yet is small enough to list
     * every node.
     */
    private static final int MOST_NODES = 20_000;

    private final Problems problems;
    private final Map<String, Place> seen = new HashMap<>();
    private long nodes;

    UniqueNames(Problems problems) {
        this.problems = problems;
    }

    /**
     * Adds to the node count and returns whether it is still within the limit. Call this before generating the nodes'
     * names.
     */
    boolean admits(long more, Place place) {
        nodes += more;
        if (nodes > MOST_NODES) {
            problems.add(
                    place,
                    "With this datacenter the cluster and its target have " + nodes + " nodes: more than " + MOST_NODES
                            + " must be a typing error");
        }
        return nodes <= MOST_NODES;
    }

    void datacenter(String name, Place place) {
        once("Datacenter '" + name + "'", place);
    }

    void node(Node node, Place place) {
        once("Node '" + node.name() + "'", place);
        node.address().ifPresent(address -> once("Address " + address, place));
    }

    private void once(String what, Place place) {
        Place earlier = seen.putIfAbsent(what, place);
        if (earlier != null) {
            problems.add(place, what + " is in this cluster already, in line " + earlier.line());
        }
    }
}
