package io.convoy.api.inventory;

import io.convoy.base.ClusterName;
import io.convoy.execution.run.Run;
import io.convoy.program.model.ProgramMember;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Looks up each cluster's wave (the group of clusters with which it migrates) and the state of its latest run (an
 * execution of its migration plan).
 */
final class ClusterProgress {

    static final String NOT_STARTED = "NOT_STARTED";

    private final Map<ClusterName, String> waves = new HashMap<>();
    private final Map<ClusterName, String> states = new HashMap<>();

    /**
     * Indexes the waves and run states by cluster.
     *
     * @param members the clusters that are scheduled for migration, each with its wave
     * @param runs the latest run of each cluster
     */
    ClusterProgress(List<ProgramMember> members, Collection<Run> runs) {
        members.forEach(member -> waves.put(member.cluster(), member.wave().name()));
        runs.forEach(run -> states.put(run.cluster(), run.state().word()));
    }

    Optional<String> waveOf(ClusterName cluster) {
        return Optional.ofNullable(waves.get(cluster));
    }

    String stateOf(ClusterName cluster) {
        return states.getOrDefault(cluster, NOT_STARTED);
    }
}
