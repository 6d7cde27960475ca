package io.convoy.engine.cassandra.nodes;

import io.convoy.migration.execution.run.Position;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells which old nodes a run still relies on. */
public final class Decommissions {

    private Decommissions() {}

    /** Lists the decommissions of the datacenters that have not begun to leave. */
    public static Stream<DecommissionNode> listWaiting(Position position) {
        Set<String> leaving = position.startedSteps(DecommissionNode.class)
                .map(DecommissionNode::datacenter)
                .collect(Collectors.toSet());
        return position.laterSteps(DecommissionNode.class).filter(node -> !leaving.contains(node.datacenter()));
    }
}
