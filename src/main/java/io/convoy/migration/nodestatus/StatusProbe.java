package io.convoy.migration.nodestatus;

import io.convoy.inventory.model.Cluster;
import java.util.List;
import java.util.Optional;

/** Reads the state of each node of a live cluster. A probe throws an exception if no node can be reached. */
public interface StatusProbe {

    boolean supports(Cluster cluster);

    List<ObservedNode> observeNodes(Cluster cluster);

    /** Returns why schema changes would fail because a move has only partly removed a datacenter. */
    default Optional<String> findUnfinishedRemoval(Cluster cluster) {
        return Optional.empty();
    }

    /** Returns whether the probe invents the nodes' states instead of reading them. */
    default boolean isSimulation() {
        return false;
    }
}
