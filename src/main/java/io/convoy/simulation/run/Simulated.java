package io.convoy.simulation.run;

import io.convoy.program.decide.Roster;
import io.convoy.program.model.Member;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The result of one simulation.
 *
 * @param starts when each cluster's first run started, in roster order; {@link Instant#MAX} if it never did
 * @param ends when each cluster's last run ended, in the same form
 * @param unfinished the clusters that never finished because they stayed blocked
 */
public record Simulated(Roster roster, Instant begin, List<Instant> starts, List<Instant> ends, List<Member> left) {

    /** Returns the latest end among the clusters that finished. */
    public Instant end() {
        return roster.members().stream()
                .map(this::end)
                .flatMap(Optional::stream)
                .max(Instant::compareTo)
                .orElse(begin);
    }

    /** Returns when all clusters have finished, or empty if one never does. */
    public Optional<Instant> finish() {
        return left.isEmpty() ? Optional.of(end()) : Optional.empty();
    }

    /** Returns when all clusters of a wave have finished, or empty if one never does. */
    public Optional<Instant> finishOf(String wave) {
        boolean never = left.stream().anyMatch(member -> member.wave().name().equals(wave));
        return never ? Optional.empty() : Optional.of(endOf(wave).orElse(begin));
    }

    public Duration length() {
        return Duration.between(begin, end());
    }

    public Optional<Instant> start(Member member) {
        return known(starts.get(member.place()));
    }

    public Optional<Instant> end(Member member) {
        return known(ends.get(member.place()));
    }

    /** Returns the latest end among a wave's finished clusters, or empty if none finished. */
    public Optional<Instant> endOf(String wave) {
        return roster.members().stream()
                .filter(member -> member.wave().name().equals(wave))
                .map(this::end)
                .flatMap(Optional::stream)
                .max(Instant::compareTo);
    }

    private static Optional<Instant> known(Instant instant) {
        return instant.equals(Instant.MAX) ? Optional.empty() : Optional.of(instant);
    }
}
