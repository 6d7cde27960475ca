package io.convoy.inventory.store;

import io.convoy.common.base.ClusterName;
import java.util.List;
import java.util.Optional;

/** Implemented by components that need certain clusters to stay unchanged in the inventory. */
public interface ClusterUsageCheck {

    /** Describes what the cluster is in use for, as in "run 1234 is moving it"; empty if it is not in use. */
    Optional<String> findUsage(ClusterName cluster);

    List<ClusterName> listClustersInUse();
}
