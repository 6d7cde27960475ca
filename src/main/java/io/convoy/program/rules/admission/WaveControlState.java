package io.convoy.program.rules.admission;

import io.convoy.common.base.ClusterName;
import java.util.Optional;
import java.util.Set;

/**
 * The state that operators have set for a wave, which is a group of clusters that are started together.
 *
 * @param acknowledgedFailures the number of failed clusters that an operator accepted when resuming the wave
 * @param members if present, only these clusters may start: those that the wave contained when it was started. If
 *     absent, clusters that are added later may start too.
 */
public record WaveControlState(WaveState state, int acknowledgedFailures, Optional<Set<ClusterName>> members) {

    public static final WaveControlState PLANNED = new WaveControlState(WaveState.PLANNED, 0);
    public static final WaveControlState STARTED = new WaveControlState(WaveState.STARTED, 0);

    public WaveControlState {
        members = members.map(Set::copyOf);
    }

    /** Creates a state that applies to all clusters of the wave. */
    public WaveControlState(WaveState state, int acknowledgedFailures) {
        this(state, acknowledgedFailures, Optional.empty());
    }

    /**
     * Returns whether the operator's start of the wave covers this cluster. It does not if the start was limited to a
     * list of clusters and this one was added later.
     */
    public boolean includes(ClusterName cluster) {
        return members.map(clusters -> clusters.contains(cluster)).orElse(true);
    }
}
