package io.convoy.simulation.forecast;

import io.convoy.program.decide.WithholdReason;
import io.convoy.program.model.Member;
import io.convoy.simulation.run.Simulated;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the critical chain of a simulated program by tracing which cluster waited for which, from the cluster that
 * ended last back to the start.
 */
final class CriticalChain {

    private final Simulated simulated;
    private final Diary diary;
    private final Set<Member> seen = new HashSet<>();

    private CriticalChain(Simulated simulated, Diary diary) {
        this.simulated = simulated;
        this.diary = diary;
    }

    /** Returns the critical chain in chronological order. */
    static List<ChainLink> of(Simulated simulated, Diary diary) {
        return new CriticalChain(simulated, diary).walk();
    }

    private List<ChainLink> walk() {
        Deque<ChainLink> chain = new ArrayDeque<>();
        Optional<Member> at = simulated.roster().members().stream()
                .filter(member -> simulated.end(member).isPresent())
                .max(Comparator.comparing(member -> simulated.end(member).orElseThrow()));
        while (at.isPresent() && seen.add(at.get())) {
            Member member = at.get();
            Instant start = simulated.start(member).orElse(simulated.begin());
            Optional<Cause> cause = cause(member, start);
            chain.addFirst(new ChainLink(
                    member.cluster(),
                    start,
                    simulated.end(member).orElseThrow(),
                    cause.map(Cause::words).orElseGet(() -> ownDelay(member))));
            at = cause.map(Cause::member);
        }
        return List.copyOf(chain);
    }

    private record Cause(Member member, String words) {}

    /** Searches a cluster's delays, latest first, for one that ended because another cluster finished. */
    private Optional<Cause> cause(Member member, Instant start) {
        List<Diary.Delay> delays = diary.delays(member).stream()
                .filter(delay -> delay.since().isBefore(start))
                .toList();
        Instant until = start;
        for (int place = delays.size() - 1; place >= 0; place--) {
            Diary.Delay delay = delays.get(place);
            Optional<Member> culprit = culprit(member, delay.keeper(), until);
            if (culprit.isPresent()) {
                return culprit.map(other -> new Cause(other, words(delay.keeper(), other)));
            }
            until = delay.since();
        }
        return Optional.empty();
    }

    private Optional<Member> culprit(Member waiting, WithholdReason keeper, Instant at) {
        if (keeper instanceof WithholdReason.Closed) {
            // A window opens by the clock, even if another cluster happens to end at the same instant.
            return Optional.empty();
        }
        Stream<Member> candidates = keeper instanceof WithholdReason.AtLimit limit
                ? simulated.roster().takers(limit.limit())
                : simulated.roster().members().stream();
        return candidates
                .filter(member -> !member.equals(waiting) && !seen.contains(member))
                .filter(member -> simulated
                        .end(member)
                        .filter(end -> letsGo(member, end, at))
                        .isPresent())
                .findFirst();
    }

    private static boolean letsGo(Member member, Instant end, Instant at) {
        Duration soak = member.wave().clusterSoaking();
        Duration ofWave = member.wave().soak().orElse(Duration.ZERO);
        return end.equals(at) || end.plus(soak).equals(at) || end.plus(ofWave).equals(at);
    }

    private static String words(WithholdReason keeper, Member other) {
        if (keeper instanceof WithholdReason.AtLimit limit) {
            return limit.limit() + ", of which " + other + " let go";
        }
        if (keeper instanceof WithholdReason.WaveAfter wave) {
            return "wave " + wave.first() + ", which ended with " + other;
        }
        if (keeper instanceof WithholdReason.Soaking) {
            return "the soak of " + other;
        }
        if (keeper instanceof WithholdReason.Pilots pilots) {
            return "the pilots of wave " + pilots.wave().name() + ", the last of which was " + other;
        }
        return keeper instanceof WithholdReason.After ? "its predecessor " + other : other + " (" + keeper.kind() + ")";
    }

    private String ownDelay(Member member) {
        return diary.delays(member).stream()
                .reduce((first, last) -> last)
                .map(Diary.Delay::keeper)
                .map(WithholdReason::words)
                .map(Objects::toString)
                .orElse("nothing");
    }
}
