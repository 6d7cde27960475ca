package io.convoy.simulation.search;

import io.convoy.simulation.fleet.FleetCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of {@code .ci/simulate}. It must be started through {@code OnVirtualTime}. */
@Command(
        name = ".ci/simulate",
        description = "Search simulated moves for broken invariants. Exits with 1 after a failure.",
        showDefaultValues = true)
public final class SimulateCommand implements Callable<Integer> {

    @Option(names = "--from", paramLabel = "SEED", description = "The first seed.")
    long firstSeed = 1;

    @Option(names = "--moves", paramLabel = "N", description = "The number of seeds for each strategy.")
    int moves = 100;

    @Option(names = "--strategy", paramLabel = "PREFIX", description = "Search only strategies whose names begin so.")
    String strategyPrefix = "";

    @Option(names = "--no-shrink", description = "Print failed scenarios as they were generated.")
    boolean skipsShrinking;

    @Option(
            names = "--replay",
            paramLabel = "FILE",
            description = "Print the trace of this scenario instead of searching.")
    List<Path> replays = new ArrayList<>();

    @CommandLine.ArgGroup(exclusive = false)
    @Nullable
    FleetCommand fleet;

    @Option(names = "--help", usageHelp = true, description = "Show this help.")
    boolean showsHelp;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new SimulateCommand())
                .setExitCodeExceptionMapper(error -> CommandLine.ExitCode.USAGE)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        if (firstSeed < 0 || moves < 1) {
            throw new CommandLine.ParameterException(
                    new CommandLine(this), "--from must be at least 0, and --moves at least 1");
        }
        if (fleet != null) {
            return fleet.run(firstSeed) ? 0 : 1;
        }
        boolean hasFailed = false;
        for (Path file : replays) {
            Simulation.Result result = Simulation.run(Scenario.parse(Files.readString(file)));
            result.trace().forEach(System.out::println);
            System.out.println(result);
            hasFailed |= result.violation().isPresent();
        }
        if (replays.isEmpty()) {
            for (Strategy strategy : selectStrategies()) {
                hasFailed |= !new Search(strategy, !skipsShrinking, System.out)
                        .run(firstSeed, moves)
                        .isEmpty();
            }
        }
        return hasFailed ? 1 : 0;
    }

    private List<Strategy> selectStrategies() {
        List<Strategy> selected = Strategy.listAll().stream()
                .filter(strategy -> strategy.name().startsWith(strategyPrefix))
                .toList();
        if (selected.isEmpty()) {
            throw new CommandLine.ParameterException(
                    new CommandLine(this), "--strategy: no name begins with " + strategyPrefix);
        }
        return selected;
    }
}
