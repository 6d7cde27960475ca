package io.convoy.program.decide;

import io.convoy.program.model.Member;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * A snapshot of a program's mutable state at one instant.
 *
 * @param clusterProgress the progress of each member, in roster order
 * @param waves the status that operators have set, by wave name; a wave without an entry is still planned
 */
public record Situation(
        List<ClusterProgress> standings, Map<String, WaveStanding> waves, List<Hold> holds, Instant now) {

    public ClusterProgress of(Member member) {
        return standings.get(member.place());
    }

    public WaveStanding wave(String name) {
        return waves.getOrDefault(name, WaveStanding.PLANNED);
    }
}
