package io.convoy.reporting.chart;

import io.convoy.common.base.StepId;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.model.ProgramMember;
import io.convoy.program.rules.windows.Span;
import io.convoy.program.simulation.forecast.DetailedSimulation;
import io.convoy.program.simulation.run.SimulationResult;
import io.convoy.reporting.chart.GanttChart.Segment;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Renders the simulated migration of a fleet as a self-contained SVG file: a {@link GanttChart} whose bars are coloured
 * by activity, and a legend.
 *
 * <p>The <em>roster</em> lists the scheduled clusters, each in a <em>wave</em>, a group that is started together. The
 * <em>soak</em> is the time for which a migrated cluster is observed before the schedule continues.
 */
public final class SimulationChart {

    private static final int LEGEND_HEIGHT = 26;
    private static final String STYLE = """
        svg{font:11px sans-serif}text{fill:#333}.g-above,.g-wave{font-weight:600}.g-count{text-anchor:end}
        .g-paper{fill:#fff}.g-grid{stroke:#e0e1dd}.g-major{stroke:#bbb}.g-freeze{fill:#f6e3c5}
        .g-wave-row{fill:#efefec;fill-opacity:.6}.g-span{fill:#777}
        .g-prepare{fill:#8fb8de}.g-copy{fill:#2a6fbb}.g-verify{fill:#57a773}.g-cut-over{fill:#e08a1e}.g-retire{fill:#7d5ba6}
        .g-soak{fill:#cfe8d5}.g-attention-or-rollback{fill:#c8352b}.g-wait{fill:#d9d9d9}
        """;
    private static final List<String> LEGEND = List.of(
            "prepare", "copy", "verify", "cut over", "retire", "soak", "attention or rollback", "wait", "freeze");

    private SimulationChart() {}

    /**
     * Returns the simulation's Gantt chart as an SVG document. The time axis extends 2 % beyond the end of the last
     * migration. The legend starts to the right of the title, and its layout assumes about 6 pixels per character.
     */
    public static String render(DetailedSimulation simulation) {
        SimulationResult result = simulation.result();
        Span span = new Span(
                result.start(),
                result.lastEnd().plus(result.duration().dividedBy(50)).plusSeconds(1));
        Program program = result.roster().program();
        GanttChart chart = new GanttChart(
                program.waves().stream()
                        .map(wave -> toGroup(simulation, wave.name()))
                        .toList(),
                program.freezes(),
                span);
        String title = "From " + ChartTimeFormatter.formatDate(result.start(), ZoneOffset.UTC) + " to "
                + ChartTimeFormatter.formatDate(result.lastEnd(), ZoneOffset.UTC);
        int height = LEGEND_HEIGHT + chart.computeHeight();

        SvgWriter header = new SvgWriter().startTag("svg").attribute("xmlns", "http://www.w3.org/2000/svg");
        header.attribute("viewBox", "0 0 " + GanttChart.WIDTH + " " + height).endStartTag();
        header.startTag("style").endStartTag().writeText(STYLE).endTag("style");
        header.drawRect("g-paper", 0, 0, GanttChart.WIDTH, height);
        header.drawText("g-wave", 4, 18, title);
        int x = 390;
        for (String activity : LEGEND) {
            header.drawRect(toCssClass(activity), x, 9, 10, 10);
            header.drawText("g-legend", x + 14.0, 18, activity);
            x += 34 + activity.length() * 6;
        }
        header.startTag("g")
                .attribute("transform", "translate(0 " + LEGEND_HEIGHT + ")")
                .endStartTag();
        return header + chart.render() + "</g></svg>\n";
    }

    private static GanttChart.Group toGroup(DetailedSimulation simulation, String wave) {
        SimulationResult result = simulation.result();
        List<ProgramMember> members = result.roster().members().stream()
                .filter(member -> member.wave().name().equals(wave))
                .sorted(Comparator.comparing(member -> result.startOf(member).orElse(Instant.MAX)))
                .toList();
        return new GanttChart.Group(
                wave,
                toSpan(members.stream().findFirst().flatMap(result::startOf), result.waveCompletionTime(wave)),
                members.stream()
                        .map(member -> new GanttChart.Row(
                                member.cluster().value(),
                                toSpan(result.startOf(member), result.endOf(member)),
                                listSegments(simulation, member)))
                        .toList());
    }

    private static Optional<Span> toSpan(Optional<Instant> start, Optional<Instant> end) {
        return start.flatMap(from -> end.map(to -> new Span(from, to)));
    }

    private static List<Segment> listSegments(DetailedSimulation simulation, ProgramMember member) {
        Stream<Segment> soak = simulation.result().endOf(member).stream()
                .filter(end -> !member.wave().clusterSoakDuration().isZero())
                .map(end -> new Segment(end, end.plus(member.wave().clusterSoakDuration()), toCssClass("soak")));
        Stream<Segment> steps = simulation.segments().getOrDefault(member.cluster(), List.of()).stream()
                .map(interval ->
                        new Segment(interval.from(), interval.to(), toCssClass(toActivity(interval.activity()))));
        return Stream.concat(soak, steps).toList();
    }

    /**
     * Maps the name of a simulated step to its entry in the legend. Three names are not steps: {@code back} is a
     * rollback, {@code attention} is time spent waiting for an operator, and "" is any other waiting time.
     */
    private static String toActivity(String step) {
        return switch (step.isEmpty() ? step : new StepId(step).word()) {
            case "rebuild", "move-partitions", "mirror-topics" -> "copy";
            case "catch-up", "verify-again" -> "verify";
            case "retire" -> "retire";
            case "check-files", "provision", "confirm-new-brokers" -> "prepare";
            case "attention", "back" -> "attention or rollback";
            case "" -> "wait";
            default -> "cut over";
        };
    }

    private static String toCssClass(String activity) {
        return "g-" + activity.replace(' ', '-');
    }
}
