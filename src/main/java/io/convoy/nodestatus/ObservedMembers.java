package io.convoy.nodestatus;

import io.convoy.base.ClusterName;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.List;

/** Tells which nodes a cluster had when it was last observed, without contacting it. */
@ApplicationScoped
public class ObservedMembers {

    private final StatusStore store;

    ObservedMembers(StatusStore store) {
        this.store = store;
    }

    /** The addresses of the nodes that were running; none if the cluster was never observed. */
    @Transactional
    public List<String> findAddresses(ClusterName cluster) {
        return store.findObservation(cluster).nodes().stream()
                .filter(node ->
                        node.lifecycle() == Lifecycle.RUNNING && !node.address().isEmpty())
                .map(NodeStatus::address)
                .toList();
    }
}
