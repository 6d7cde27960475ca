package io.convoy.simulation.forecast;

import io.convoy.base.ClusterName;
import io.convoy.program.decide.Roster;
import io.convoy.program.model.Member;
import io.convoy.program.model.Program;
import io.convoy.program.model.Wave;
import io.convoy.program.selection.Subject;
import io.convoy.simulation.run.Odds;
import io.convoy.simulation.run.Scenario;
import io.convoy.simulation.run.Simulated;
import io.convoy.simulation.run.Simulator;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * Searches for the order of clusters within their waves that ends a program earliest, assuming expected step durations.
 * It simulates the order of each {@link PriorityRule}, and then tries to improve the best one by moving late clusters
 * forward. The result never ends later than the original program, and pilots remain pilots. The search is
 * deterministic.
 */
public final class OrderSearch {

    private static final int TRIES = 24;
    private static final int AMONG_THE_LAST = 12;

    private final Program program;
    private final List<Subject> fleet;
    private final Instant from;
    private final Set<ClusterName> pilots;
    private Simulated best;

    private OrderSearch(Program program, List<Subject> fleet, Instant from) {
        this.program = program;
        this.fleet = fleet;
        this.from = from;
        best = simulated(program);
        pilots = best.roster().members().stream()
                .filter(Member::isPilot)
                .map(Member::cluster)
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Returns the program with each wave's clusters listed in the best order found, or the original program if every
     * other order is worse.
     */
    public static Program soonest(Program program, List<Subject> fleet, Instant from) {
        OrderSearch search = new OrderSearch(program, fleet, from);
        search.go();
        return search.best.roster().program();
    }

    private void go() {
        Roster roster = best.roster();
        for (OrderRule rule : OrderRule.all()) {
            double[] priorities = rule.priorities(roster);
            List<Member> order = new ArrayList<>(roster.members());
            order.sort(Comparator.comparingDouble(member -> -priorities[member.place()]));
            consider(order);
        }
        SplittableRandom random = new SplittableRandom(1);
        for (int number = 0; number < TRIES; number++) {
            bringForward(random);
        }
    }

    private void bringForward(SplittableRandom random) {
        List<Member> order = new ArrayList<>(best.roster().members());
        List<Member> last = order.stream()
                .sorted(Comparator.comparing((Member member) -> best.ends().get(member.place()))
                        .reversed())
                .limit(AMONG_THE_LAST)
                .toList();
        if (last.isEmpty()) {
            return;
        }
        Member chosen = last.get(random.nextInt(last.size()));
        order.remove(chosen);
        order.add(random.nextInt(chosen.place() + 1), chosen);
        consider(order);
    }

    private void consider(List<Member> order) {
        List<Wave> waves = program.waves().stream()
                .map(wave -> wave.listing(order.stream()
                        .filter(member -> member.wave().name().equals(wave.name()))
                        .map(Member::cluster)
                        .sorted(Comparator.comparing(cluster -> !pilots.contains(cluster)))
                        .toList()))
                .toList();
        Simulated other = simulated(program.withWaves(waves));
        if (!other.end().isAfter(best.end())) {
            best = other;
        }
    }

    private Simulated simulated(Program tried) {
        return Simulator.run(Scenario.whole(Roster.of(tried, fleet), from, Odds.NONE), 1);
    }
}
