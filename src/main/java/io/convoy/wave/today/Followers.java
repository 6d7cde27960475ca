package io.convoy.wave.today;

import io.convoy.program.decide.Phase;
import io.convoy.program.decide.Roster;
import io.convoy.program.decide.Situation;
import io.convoy.program.model.Member;
import io.convoy.program.model.Wave;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The graph of which clusters must wait for which, because of dependencies, the order of waves, or a wave's pilots.
 *
 * <p>It has one node per cluster and two per wave: "its pilots are migrated" and "it has ended".
 */
final class Followers {

    private final Roster roster;
    private final Situation situation;
    private final List<List<Integer>> next = new ArrayList<>();
    private final Map<String, Integer> waves = new HashMap<>();
    private final Map<Integer, Duration> chains = new HashMap<>();

    Followers(Roster roster, Situation situation) {
        this.roster = roster;
        this.situation = situation;
        for (Wave wave : roster.program().waves()) {
            waves.put(wave.name(), roster.size() + 2 * waves.size());
        }
        for (int place = 0; place < roster.size() + 2 * waves.size(); place++) {
            next.add(new ArrayList<>());
        }
        roster.members().forEach(this::place);
    }

    private void place(Member member) {
        int pilots = pilotsOf(member.wave().name());
        member.after().forEach(first -> next.get(first).add(member.place()));
        member.wave().after().forEach(first -> next.get(endOf(first)).add(member.place()));
        next.get(member.place()).add(endOf(member.wave().name()));
        if (member.isPilot()) {
            next.get(member.place()).add(pilots);
        } else if (member.wave().pilotCount() > 0) {
            next.get(pilots).add(member.place());
        }
    }

    private int pilotsOf(String wave) {
        return waves.getOrDefault(wave, 0);
    }

    private int endOf(String wave) {
        return pilotsOf(wave) + 1;
    }

    /** Returns the work that waits for these clusters, including the clusters themselves if they have not started. */
    HeldUp by(Collection<Member> members) {
        BitSet seen = new BitSet();
        Deque<Integer> open = new ArrayDeque<>();
        members.forEach(member -> visit(member.place(), seen, open));
        int waiting = 0;
        while (!open.isEmpty()) {
            int place = open.remove();
            waiting += isWaiting(place) ? 1 : 0;
            next.get(place).forEach(follower -> visit(follower, seen, open));
        }
        return new HeldUp(
                waiting,
                members.stream()
                        .map(member -> chainFrom(member.place()))
                        .max(Duration::compareTo)
                        .orElse(Duration.ZERO));
    }

    private static void visit(int place, BitSet seen, Deque<Integer> open) {
        if (!seen.get(place)) {
            seen.set(place);
            open.add(place);
        }
    }

    private boolean isWaiting(int place) {
        return place < roster.size() && situation.standings().get(place).phase() == Phase.NOT_STARTED;
    }

    private Duration chainFrom(int place) {
        Duration known = chains.get(place);
        if (known != null) {
            return known;
        }
        Duration own = isWaiting(place) ? roster.members().get(place).subject().expected() : Duration.ZERO;
        // Store a provisional value, so that the recursion ends in a dependency cycle. Cycles are reported elsewhere.
        chains.put(place, own);
        Duration longest = next.get(place).stream()
                .map(this::chainFrom)
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
        chains.put(place, own.plus(longest));
        return own.plus(longest);
    }
}
