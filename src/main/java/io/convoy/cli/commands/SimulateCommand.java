package io.convoy.cli.commands;

import io.convoy.base.ByteSize;
import io.convoy.chart.SimulationChart;
import io.convoy.cli.output.SimulationProgress;
import io.convoy.cli.output.SimulationReport;
import io.convoy.inventory.binding.InventoryReader;
import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.model.Fleet;
import io.convoy.program.decide.ProgramRoster;
import io.convoy.program.form.ProgramSerializer;
import io.convoy.program.model.Program;
import io.convoy.program.selection.DurationModel;
import io.convoy.program.selection.SchedulingSubject;
import io.convoy.simulation.forecast.MonteCarloForecast;
import io.convoy.simulation.forecast.LimitCost;
import io.convoy.simulation.forecast.ClusterOrderOptimizer;
import io.convoy.simulation.forecast.ProgramProposer;
import io.convoy.simulation.forecast.DetailedSimulation;
import io.convoy.simulation.forecast.ProgramPatcher;
import io.convoy.simulation.run.RandomnessModel;
import io.convoy.simulation.run.Scenario;
import io.convoy.simulation.run.Simulator;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code simulate} command, which runs a whole program on a virtual clock. */
@Command(
        name = "simulate",
        description = "Simulate a whole program: when it ends, which cluster waits for which, what each limit costs.",
        mixinStandardHelpOptions = true)
final class SimulateCommand implements Callable<Integer> {

    private static final ByteSize LARGEST = ByteSize.parse("256MiB");

    @Parameters(paramLabel = "FILE", description = "The inventory file; its extension tells the format.")
    Path file;

    @Option(names = "--program", description = "The program, YAML or JSON; without it Convoy proposes one.")
    @Nullable
    Path program;

    @Option(names = "--seed", description = "The same seed gives the same result.", defaultValue = "1")
    long seed;

    @Option(names = "--runs", description = "Simulated programs for the forecast.", defaultValue = "1000")
    int runs;

    @Option(names = "--from", description = "The start date (UTC; default: the next full hour).")
    @Nullable
    LocalDate from;

    @Option(names = "--gantt", paramLabel = "FILE.svg", description = "Draw a Gantt chart.")
    @Nullable
    Path gantt;

    @Option(
            names = "--what-if",
            paramLabel = "CHANGE",
            description = "Change the program first: limits.clusters=12, waves.0.clusterSoak=P1D, freezes=[] …")
    List<String> changes = new ArrayList<>();

    @Option(
            names = "--propose",
            description =
                    "Only print the proposed program as YAML; with --program, print that program with its clusters in"
                            + " the order that ended earliest of all orders tried.")
    boolean propose;

    @Spec
    CommandSpec spec;

    SimulateCommand() {
        file = Path.of("");
    }

    @Override
    public Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        if (runs < 1) {
            throw new IllegalStateException("--runs must be 1 or more, not " + runs);
        }
        Fleet fleet = fleet();
        if (propose) {
            out.print(ProgramSerializer.toYaml(proposal(fleet)));
            out.flush();
            return 0;
        }
        Program asked = program(fleet);
        Scenario scenario = scenario(asked, fleet);
        SimulationReport report = new SimulationReport(out, scenario.roster());
        DetailedSimulation expected = DetailedSimulation.of(scenario.withRandomness(RandomnessModel.DETERMINISTIC), seed);
        report.begins(fleet.name(), scenario.initialSituation().now());
        SimulationProgress progress = new SimulationProgress(out, runs);
        MonteCarloForecast forecast = MonteCarloForecast.of(scenario, runs, seed, progress::one);
        progress.finish();
        report.waves(expected.result(), forecast);
        report.chain(expected);
        report.costs(LimitCost.estimateAll(
                asked, variant -> Simulator.simulate(scenario(variant, fleet).withRandomness(RandomnessModel.DETERMINISTIC), seed)
                        .duration()));
        report.left(expected);
        draw(out, expected);
        return 0;
    }

    private void draw(PrintWriter out, DetailedSimulation expected) throws IOException {
        if (gantt != null) {
            Files.writeString(gantt, SimulationChart.render(expected));
            out.println("Drawn: " + gantt);
        }
        out.flush();
    }

    private Fleet fleet() throws IOException {
        String name = file.getFileName().toString().toLowerCase(Locale.ROOT);
        String ending = name.substring(name.lastIndexOf('.') + 1);
        ImportFormat format = ImportFormat.fromQuery(ending.equals("yml") ? "yaml" : ending);
        return new InventoryReader(LARGEST).readFleet(content(file), format, Fleet.DEFAULT_NAME);
    }

    private Program program(Fleet fleet) throws IOException {
        Program asked = program == null
                ? ProgramProposer.propose(subjects(fleet, DurationModel.DEFAULT))
                : ProgramSerializer.parse(new String(content(program), java.nio.charset.StandardCharsets.UTF_8));
        for (String change : changes) {
            asked = ProgramPatcher.applyChange(asked, change);
        }
        return asked;
    }

    private Program proposal(Fleet fleet) throws IOException {
        Program asked = program(fleet);
        return program == null ? asked : ClusterOrderOptimizer.optimize(asked, subjects(fleet, asked.durationModelOrDefault()), begin());
    }

    private Instant begin() {
        return from == null
                ? Clock.systemUTC().instant().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(1))
                : from.atStartOfDay(ZoneOffset.UTC).toInstant();
    }

    private static byte[] content(Path path) throws IOException {
        if (!Files.isReadable(path)) {
            throw new IllegalStateException("There is no readable file " + path);
        }
        return Files.readAllBytes(path);
    }

    private Scenario scenario(Program of, Fleet fleet) {
        ProgramRoster roster = ProgramRoster.of(of, subjects(fleet, of.durationModelOrDefault()));
        if (!roster.findDependencyCycle().isEmpty()) {
            throw new IllegalStateException("These clusters would wait for each other forever: " + roster.findDependencyCycle());
        }
        return Scenario.fromStart(roster, begin(), RandomnessModel.DEFAULT);
    }

    private static List<SchedulingSubject> subjects(Fleet fleet, DurationModel pace) {
        return fleet.clusters().stream()
                .map(cluster -> SchedulingSubject.of(cluster, pace))
                .toList();
    }
}
