package io.convoy.cassandra.leases;

import io.convoy.cassandra.preflight.MoveRig;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads the stream throughput limits of nodes, for tests in other packages. */
public final class LimitsOfNodes {

    private LimitsOfNodes() {}

    /** Returns the limits, keyed by the node's address and the setting's name, separated by a space. */
    public static Map<String, Double> of(MoveRig rig, List<String> nodes) {
        Map<String, Double> limits = new TreeMap<>();
        nodes.forEach(node -> new NodeStreamLimits(rig.link().jmxNode(node))
                .readLimits()
                .forEach((setting, limit) -> limits.put(node + " " + setting, limit)));
        return limits;
    }
}
