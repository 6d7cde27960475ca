package io.convoy.wave.state;

import io.convoy.base.ClusterName;
import io.convoy.execution.run.Run;
import java.util.Optional;

/**
 * The state of one cluster's migration.
 *
 * @param wave empty if the cluster is in no wave
 * @param reason why the cluster is in this state; may be empty, and may mention other clusters
 * @param run the cluster's latest run
 * @param position how far the active run has come
 */
public record MigrationStatus(
        ClusterName cluster,
        Optional<String> wave,
        MigrationState state,
        String reason,
        PlanState plan,
        Optional<Run> run,
        Optional<RunPosition> position) {}
