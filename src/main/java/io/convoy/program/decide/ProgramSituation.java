package io.convoy.program.decide;

import io.convoy.program.model.ProgramMember;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * A snapshot of a program's mutable state at one instant.
 *
 * @param clusterProgress the progress of each member, in roster order
 * @param waves the status that operators have set, by wave name; a wave without an entry is still planned
 */
public record ProgramSituation(
        List<ClusterProgress> clusterProgress, Map<String, WaveControlState> waves, List<Hold> holds, Instant now) {

    public ClusterProgress progressOf(ProgramMember member) {
        return clusterProgress.get(member.place());
    }

    public WaveControlState waveStatusOf(String name) {
        return waves.getOrDefault(name, WaveControlState.PLANNED);
    }
}
