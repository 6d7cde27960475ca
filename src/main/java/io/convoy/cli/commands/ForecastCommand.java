package io.convoy.cli.commands;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.CommandSession;
import io.convoy.cli.output.ScheduleText;
import io.convoy.cli.output.TimestampFormatter;
import io.convoy.program.simulation.forecast.LimitCost;
import io.convoy.web.api.program.ForecastBody;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * The {@code forecast} command, which shows when each wave and the whole fleet's migration are likely to end, and which
 * clusters cannot finish under the current conditions. A <em>wave</em> is a group of clusters that are started
 * together, and the <em>program</em> is the whole schedule. In the response, {@code left} maps each cluster that cannot
 * finish to the reason.
 */
@Command(
        name = "forecast",
        description = "Show when the program is likely to end, and which clusters will not end as things are.",
        mixinStandardHelpOptions = true)
final class ForecastCommand implements Callable<Integer> {

    private static final List<Column> COLUMNS = List.of(
            Column.fromPointer("wave", "/wave"),
            Column.computed("P50", row -> formatEndTime(row.path("p50"))),
            Column.computed("P80", row -> formatEndTime(row.path("p80"))),
            Column.computed("P90", row -> formatEndTime(row.path("p90"))),
            ScheduleText.timeColumn("scheduled", "/scheduled"));

    @Mixin
    CommandSession session;

    @Override
    public Integer call() {
        ForecastBody forecast = session.client().get("/forecast", ForecastBody.class);
        ArrayNode rows = JsonNodeFactory.instance.arrayNode();
        forecast.waves().forEach((wave, finish) -> addRow(rows, wave, finish));
        addRow(rows, "the program", forecast.end());
        session.printList(rows, COLUMNS);
        forecast.deadlineChance()
                .ifPresent(chance -> session.printMessages(List.of(
                        Math.round(100 * chance) + " % of " + forecast.runs() + " simulations end by the deadline")));
        session.printMessages(forecast.left().entrySet().stream()
                .map(cluster -> cluster.getKey() + " never ends: " + cluster.getValue())
                .toList());
        forecast.analysis().ifPresent(analysis -> {
            printSection(
                    "Where the days go, summed over the clusters:",
                    analysis.shares().stream()
                            .map(share -> share.title() + ": " + share.describeAmount())
                            .toList());
            printSection(
                    "What would save most:",
                    analysis.savings().stream().map(LimitCost::describeSaving).toList());
        });
        return 0;
    }

    private void printSection(String heading, List<String> lines) {
        if (!lines.isEmpty()) {
            session.printMessages(
                    Stream.concat(Stream.of("", heading), lines.stream().map(line -> "  " + line))
                            .toList());
        }
    }

    private static void addRow(ArrayNode rows, String name, ForecastBody.Finish finish) {
        rows.addObject()
                .put("wave", name)
                .put("p50", finish.p50())
                .put("p80", finish.p80())
                .put("p90", finish.p90())
                .put("scheduled", finish.scheduled().map(Instant::toString).orElse(null));
    }

    private static String formatEndTime(JsonNode text) {
        return text.asText().equals("never") ? "never" : TimestampFormatter.formatToMinute(text);
    }
}
