package io.convoy.migration.execution.store;

import io.convoy.common.base.ClusterName;
import java.util.Optional;

/** Tells planners whether the cluster's latest run that has ended was abandoned. */
@FunctionalInterface
public interface AbandonedMoves {

    Optional<AbandonedMove> find(ClusterName cluster);
}
