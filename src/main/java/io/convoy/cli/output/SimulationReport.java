package io.convoy.cli.output;

import io.convoy.program.decide.ProgramRoster;
import io.convoy.program.model.Wave;
import io.convoy.simulation.forecast.ChainLink;
import io.convoy.simulation.forecast.MonteCarloForecast;
import io.convoy.simulation.forecast.LimitCost;
import io.convoy.simulation.forecast.TimePercentiles;
import io.convoy.simulation.forecast.DetailedSimulation;
import io.convoy.simulation.run.SimulationResult;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** Prints the results of a program simulation as tables. */
public final class SimulationReport {

    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("uuuu-MM-dd", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final int MOST_LEFT = 10;

    private final PrintWriter out;
    private final ProgramRoster roster;

    public SimulationReport(PrintWriter out, ProgramRoster roster) {
        this.out = out;
        this.roster = roster;
    }

    public void begins(String fleet, Instant from) {
        out.printf(
                "%d clusters of %s in %d waves, from %s (times are UTC)%n%n",
                roster.size(), fleet, roster.program().waves().size(), DAY.format(from));
        out.flush();
    }

    public void waves(SimulationResult expected, MonteCarloForecast forecast) {
        Table table = new Table(List.of("wave", "clusters", "ends as expected", "P50", "P80", "P90"));
        for (Wave wave : roster.program().waves()) {
            long clusters = roster.members().stream()
                    .filter(member -> member.wave().name().equals(wave.name()))
                    .count();
            String end = expected.waveCompletionTime(wave.name()).map(MINUTE::format).orElse("never");
            table.row(row(
                    wave.name(),
                    clusters,
                    end,
                    java.util.Objects.requireNonNull(forecast.waves().get(wave.name()))));
        }
        String end = expected.unfinished().isEmpty() ? MINUTE.format(expected.lastEnd()) : "never";
        table.row(row("the program", roster.size(), end, forecast.end()));
        show(table);
        if (forecast.unfinishedCount() > 0) {
            out.printf(
                    "In %d of %d simulated programs some cluster never ended.%n%n",
                    forecast.unfinishedCount(), forecast.simulationCount());
        }
    }

    private static List<String> row(String name, long clusters, String end, TimePercentiles percentiles) {
        return List.of(
                name,
                Long.toString(clusters),
                end,
                day(percentiles.p50()),
                day(percentiles.p80()),
                day(percentiles.p90()));
    }

    public void chain(DetailedSimulation expected) {
        out.println("The critical chain: each waited for the one above it.");
        Table table = new Table(List.of("cluster", "from", "to", "waited for"));
        for (ChainLink link : expected.criticalChain()) {
            table.row(List.of(
                    link.cluster().value(), MINUTE.format(link.start()), MINUTE.format(link.end()), link.waitedFor()));
        }
        show(table);
    }

    public void costs(List<LimitCost> costs) {
        out.println("What each rule costs: without that one rule the program would end earlier by");
        Table table = new Table(List.of("rule", "days"));
        for (LimitCost cost : costs) {
            table.row(List.of(cost.what(), days(cost.sooner())));
        }
        show(table);
    }

    public void left(DetailedSimulation expected) {
        if (expected.unfinishedReasons().isEmpty()) {
            return;
        }
        out.printf("%d clusters never end:%n", expected.unfinishedReasons().size());
        Table table = new Table(List.of("cluster", "blocked by"));
        expected.unfinishedReasons().entrySet().stream()
                .limit(MOST_LEFT)
                .forEach(one -> table.row(List.of(one.getKey(), one.getValue())));
        show(table);
    }

    private void show(Table table) {
        out.println(table.fitting(Terminal.width()));
        out.flush();
    }

    private static String day(Instant instant) {
        return instant.equals(Instant.MAX) ? "never" : DAY.format(instant);
    }

    private static String days(Duration sooner) {
        return String.format(Locale.ROOT, "%.1f", sooner.toMinutes() / 60.0 / 24.0);
    }
}
