package io.convoy.simulation.search;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Runs the scenarios of consecutive seeds, and prints each failure and a summary. */
final class Search {
    private static final int MOVES_PER_REPORT = 100;

    private final Strategy strategy;
    private final boolean shrinks;
    private final PrintStream out;
    private final List<KnownFailure> known = KnownFailure.listAll();
    private final Tally tally = new Tally();
    private final Map<String, List<Long>> seedsByKnownFailure = new TreeMap<>();
    private final List<Simulation.Result> failures = new ArrayList<>();

    Search(Strategy strategy, boolean shrinks, PrintStream out) {
        this.strategy = strategy;
        this.shrinks = shrinks;
        this.out = out;
    }

    /** Returns the failures that are not known. */
    List<Simulation.Result> run(long firstSeed, int moves) {
        double seconds = 0;
        for (long seed = firstSeed; seed < firstSeed + moves; seed++) {
            double start = readCpuSeconds();
            Simulation.Result result = Simulation.run(ScenarioGenerator.generate(strategy, seed));
            tally.add(result);
            seconds += readCpuSeconds() - start;

            if (result.violation().isPresent() && !recordIfKnown(result)) {
                report(result);
            }
            long done = seed - firstSeed + 1;
            if (done % MOVES_PER_REPORT == 0 && done < moves) {
                out.printf(Locale.ROOT, "%s: reached seed %d after %.0f CPU seconds%n", strategy.name(), seed, seconds);
            }
        }
        out.printf(
                Locale.ROOT,
                "%s: %d moves from seed %d, %d new failures, %.2f moves per CPU second%n",
                strategy.name(),
                moves,
                firstSeed,
                failures.size(),
                moves / seconds);
        seedsByKnownFailure.forEach((name, seeds) -> out.println("known failure " + name + ": seeds " + seeds));
        tally.print(out);
        return List.copyOf(failures);
    }

    private void report(Simulation.Result result) {
        Simulation.Result shortest = shrinks
                ? Simulation.run(Shrinker.keeping(result.violation().orElseThrow().symptom)
                        .shrink(result.scenario()))
                : result;
        if (!shrinks || !recordIfKnown(shortest)) {
            failures.add(shortest);
            out.println("FAILED " + shortest + "\n");
        }
    }

    private boolean recordIfKnown(Simulation.Result result) {
        Optional<KnownFailure> match =
                known.stream().filter(failure -> failure.explains(result)).findFirst();
        match.ifPresent(failure -> seedsByKnownFailure
                .computeIfAbsent(failure.name(), name -> new ArrayList<>())
                .add(result.scenario().seed()));
        return match.isPresent();
    }

    /** Includes the JVM's compilers and garbage collector. */
    private static double readCpuSeconds() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis() / 1e3;
    }
}
