package io.convoy.inventory.model;

import io.convoy.common.base.ClusterName;
import java.util.List;
import java.util.stream.Stream;

/** The nodes of a datacenter, either counted rack by rack or named one by one. */
public sealed interface NodeLayout permits CountedNodes, NamedNodes {

    int nodeCount();

    int smallestRackSize();

    List<Node> nodes(ClusterName cluster, String datacenter);

    List<String> racks();

    Stream<String> nodeSizes();
}
