package io.convoy.cassandra.leases;

import io.convoy.base.ClusterName;
import java.util.Collection;
import java.util.List;

/**
 * The store of temporarily changed settings. A lease is recorded before its setting is changed and is kept until the
 * original value has been restored.
 */
public interface Leases {

    List<Lease> listLeases(ClusterName cluster);

    /** Returns the clusters that have at least one lease. */
    List<ClusterName> listClusters();

    /**
     * Records leases. An existing lease keeps its original value, because the current value may be one that Convoy has
     * set.
     */
    void acquireLeases(ClusterName cluster, Collection<Lease> leases);

    void releaseLeases(ClusterName cluster, Collection<Lease> leases);
}
