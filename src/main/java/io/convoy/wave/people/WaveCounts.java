package io.convoy.wave.people;

import io.convoy.program.decide.ClusterProgress;
import io.convoy.program.decide.Phase;
import java.util.List;
import java.util.Optional;

/**
 * The number of a wave's clusters in each phase.
 *
 * @param clusters the total
 * @param notApproved the part of {@code notStarted} that has no approved plan
 * @param needAttention the part of {@code moving} that cannot continue without an operator
 */
public record WaveCounts(
        long clusters,
        long notStarted,
        long notApproved,
        long moving,
        long needAttention,
        long succeeded,
        long rolledBack,
        long skipped) {

    static WaveCounts of(List<ClusterProgress> standings) {
        return new WaveCounts(
                standings.size(),
                count(standings, Phase.NOT_STARTED),
                standings.stream().filter(one -> one.obstacle().isPresent()).count(),
                count(standings, Phase.MOVING),
                standings.stream().filter(ClusterProgress::needsAttention).count(),
                count(standings, Phase.SUCCEEDED),
                count(standings, Phase.ROLLED_BACK),
                count(standings, Phase.SKIPPED));
    }

    private static long count(List<ClusterProgress> standings, Phase phase) {
        return standings.stream().filter(one -> one.phase() == phase).count();
    }

    Optional<String> missing() {
        return notApproved == 0
                ? Optional.empty()
                : Optional.of(notApproved + " of " + clusters + " have no approved plan");
    }
}
