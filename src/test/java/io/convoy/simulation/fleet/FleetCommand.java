package io.convoy.simulation.fleet;

import io.convoy.common.base.ClusterName;
import io.convoy.simulation.Trace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import picocli.CommandLine.Option;

/** The options with which {@code .ci/simulate} moves a fleet. */
public final class FleetCommand {

    private static final Path TRACES = Path.of("target", "fleet-traces");

    @Option(
            names = "--fleet",
            required = true,
            paramLabel = "FILE",
            description = "Move this inventory instead of searching.")
    Path fleet = Path.of("");

    @Option(names = "--program", required = true, paramLabel = "FILE", description = "The fleet's program.")
    Path program = Path.of("");

    @Option(names = "--seeds", paramLabel = "N", description = "The number of seeds for the fleet.")
    int seeds = 1;

    @Option(
            names = "--only",
            paramLabel = "CLUSTER,REVISION,START",
            description = "Print the trace of one move, as a failure names it.")
    String only = "";

    /** Returns whether every seed has passed. */
    public boolean run(long firstSeed) throws IOException {
        if (seeds < 1) {
            throw new IllegalArgumentException("--seeds must be at least 1");
        }
        boolean hasPassed = true;
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            FleetScenario scenario = FleetScenario.read(fleet, program, seed);
            hasPassed &= (only.isEmpty() ? move(scenario) : printReplay(scenario)).hasPassed();
        }
        return hasPassed;
    }

    /** Moves the fleet, and prints its failures and figures. */
    static FleetResult move(FleetScenario scenario) {
        System.out.println("fleet seed " + scenario.seed());
        FleetResult result = new FleetSimulation(
                        scenario, FleetSimulation.START, failure -> report(failure, scenario.seed()))
                .run(1);
        System.out.println(result);
        return result;
    }

    static FleetResult replay(FleetScenario scenario, String move) {
        String[] parts = move.split(",", -1);
        if (parts.length != 3) {
            throw new IllegalArgumentException("--only needs CLUSTER,REVISION,START, but found " + move);
        }
        return new FleetSimulation(scenario.isolate(new ClusterName(parts[0])), Instant.parse(parts[2]), failure -> {})
                .run(Integer.parseInt(parts[1]));
    }

    private FleetResult printReplay(FleetScenario scenario) {
        FleetResult result = replay(scenario, only);
        result.moves().forEach(move -> move.convoy.get(Trace.class).lines().forEach(System.out::println));
        result.failures().forEach(System.out::println);
        System.out.println(result);
        return result;
    }

    private static void report(FleetFailure failure, long seed) {
        Path file = TRACES.resolve(seed + "-" + failure.replay().replace(":", ""));
        System.out.printf("%s%n  The trace is in %s%n", failure, file);
        try {
            Files.createDirectories(TRACES);
            Files.write(file, failure.trace().stream().map(Trace.Line::toString).toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
