package io.convoy.inventory.discovery;

import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import java.util.List;

/** Reads a running cluster into the inventory's form. One for each kind of cluster that can be asked. */
public interface ClusterDiscovery {

    /** The scheme of the addresses that it knows, for example {@code cassandra}. */
    String scheme();

    /**
     * The cluster that answers at an address, without a target: where it shall go, a live cluster does not know.
     *
     * @param way one address, and how Convoy is let in there; kept in the answer
     * @throws io.convoy.base.Refusal where nothing answers, or nobody is let in
     */
    Cluster discover(Access way);

    /** What will keep Convoy from moving a cluster that it has just discovered, each as whole sentences. */
    default List<String> warnings(Cluster discovered) {
        return List.of();
    }
}
