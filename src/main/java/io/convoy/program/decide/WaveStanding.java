package io.convoy.program.decide;

import io.convoy.base.ClusterName;
import java.util.Optional;
import java.util.Set;

/**
 * The state that operators have set for a wave.
 *
 * @param acknowledgedFailures the number of failed clusters that an operator accepted when resuming the wave
 * @param members the clusters for which the wave was started, or empty for all clusters that it contains at any time
 */
public record WaveStanding(WaveState state, int failuresBorne, Optional<Set<ClusterName>> members) {

    public static final WaveStanding PLANNED = new WaveStanding(WaveState.PLANNED, 0);
    public static final WaveStanding STARTED = new WaveStanding(WaveState.STARTED, 0);

    public WaveStanding {
        members = members.map(Set::copyOf);
    }

    /** Creates a state that applies to all clusters of the wave. */
    public WaveStanding(WaveState state, int failuresBorne) {
        this(state, failuresBorne, Optional.empty());
    }

    /** Returns whether the wave was started for this cluster. */
    boolean isFor(ClusterName cluster) {
        return members.map(known -> known.contains(cluster)).orElse(true);
    }
}
