package io.convoy.program.decide;

import io.convoy.program.model.Dependency;
import io.convoy.program.model.Member;
import io.convoy.program.model.Program;
import io.convoy.program.model.Wave;
import io.convoy.program.selection.Selector;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Builds the graph of which clusters wait for which, as adjacency lists of indexes, and finds cycles in it. */
public final class Precedence {

    private Precedence() {}

    /** Returns, for each assignment, the indexes of the clusters that it waits for. */
    static List<List<Integer>> of(Program program, List<Membership.Seat> seats) {
        List<Set<Integer>> after = new ArrayList<>();
        seats.forEach(seat -> after.add(new LinkedHashSet<>()));
        for (Dependency dependency : program.dependencies()) {
            List<Integer> first = places(seats, dependency.after());
            for (int waiting : places(seats, dependency.clusters())) {
                for (int before : first) {
                    if (dependency.binds(
                            seats.get(waiting).subject(), seats.get(before).subject())) {
                        after.get(waiting).add(before);
                    }
                }
            }
        }
        return after.stream().map(List::copyOf).toList();
    }

    private static List<Integer> places(List<Membership.Seat> seats, Selector selector) {
        List<Integer> places = new ArrayList<>();
        for (int place = 0; place < seats.size(); place++) {
            if (selector.admits(seats.get(place).subject())) {
                places.add(place);
            }
        }
        return places;
    }

    /**
     * Returns a graph with a node for each member, followed by a node for each wave. A wave waits for its members, and
     * a member waits for the waves that precede its own.
     */
    static List<List<Integer>> withWaves(Program program, List<Member> members) {
        List<String> waves = program.waves().stream().map(Wave::name).toList();
        List<List<Integer>> after = new ArrayList<>();
        for (Member member : members) {
            List<Integer> all = new ArrayList<>(member.after());
            member.wave().after().forEach(wave -> all.add(members.size() + waves.indexOf(wave)));
            after.add(all);
        }
        for (String wave : waves) {
            after.add(members.stream()
                    .filter(member -> member.wave().name().equals(wave))
                    .map(Member::place)
                    .toList());
        }
        return after;
    }

    /** Returns the nodes of the first cycle found, or an empty list if the graph has none. */
    public static List<Integer> ring(List<List<Integer>> after) {
        Set<Integer> clear = new LinkedHashSet<>();
        for (int place = 0; place < after.size(); place++) {
            List<Integer> ring = ring(place, after, new ArrayList<>(), clear);
            if (!ring.isEmpty()) {
                return ring;
            }
        }
        return List.of();
    }

    private static List<Integer> ring(int place, List<List<Integer>> after, List<Integer> path, Set<Integer> clear) {
        if (clear.contains(place)) {
            return List.of();
        }
        int met = path.indexOf(place);
        if (met >= 0) {
            return List.copyOf(path.subList(met, path.size()));
        }
        path.add(place);
        for (int before : after.get(place)) {
            List<Integer> ring = ring(before, after, path, clear);
            if (!ring.isEmpty()) {
                return ring;
            }
        }
        path.remove(path.size() - 1);
        clear.add(place);
        return List.of();
    }
}
