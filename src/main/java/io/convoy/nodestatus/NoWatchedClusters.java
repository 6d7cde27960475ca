package io.convoy.nodestatus;

import io.convoy.base.ClusterName;
import io.quarkus.arc.DefaultBean;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Set;

/**
 * The default {@link WatchedClusters}, which watches no cluster. It applies if no other bean provides the clusters that
 * have runs.
 */
@DefaultBean
@ApplicationScoped
class NoWatchedClusters implements WatchedClusters {

    @Override
    public Set<ClusterName> clusters() {
        return Set.of();
    }
}
