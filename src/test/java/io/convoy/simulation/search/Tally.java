package io.convoy.simulation.search;

import java.io.PrintStream;
import java.util.Map;
import java.util.TreeMap;

/** Sums up the moves of each strategy: how they ended, which exemptions they needed, and what none of them reached. */
final class Tally {

    private static final class Totals {
        final Map<String, Integer> ends = new TreeMap<>();
        final Map<String, Integer> exemptions = new TreeMap<>();
        final Coverage coverage = new Coverage();
        int ordinaryMoves;
        int assistedMoves;
    }

    private final Map<String, Totals> byStrategy = new TreeMap<>();

    void add(Simulation.Result result) {
        Totals totals = byStrategy.computeIfAbsent(result.scenario().strategy().name(), name -> new Totals());
        totals.ends.merge(result.violation().isPresent() ? "failed" : result.end(), 1, Integer::sum);
        result.exemptions().forEach(exemption -> totals.exemptions.merge(exemption.word(), 1, Integer::sum));
        totals.ordinaryMoves += result.isOrdinary() ? 1 : 0;
        totals.assistedMoves += result.hasSymptom("autonomy/retry") || result.hasSymptom("autonomy/waiver") ? 1 : 0;
        totals.coverage.addAll(result.coverage());
    }

    void print(PrintStream out) {
        byStrategy.forEach((name, totals) -> {
            Strategy strategy = Strategy.named(name);
            out.println(name);
            out.println("  moves by end: " + totals.ends);
            out.println("  ordinary moves that needed a retry or a waiver: " + totals.assistedMoves + " of "
                    + totals.ordinaryMoves);
            out.println("  moves by exemption: " + totals.exemptions);
            out.println("  unreached steps: " + totals.coverage.listUnreachedSteps(strategy));
            out.println("  unreached undo steps: " + totals.coverage.listUnreachedUndoSteps());
            out.println("  unreached objections: " + totals.coverage.listUnreachedObjections(strategy));
        });
    }
}
