package io.convoy.cli.steering;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.api.program.AgendaBody;
import io.convoy.cli.client.ApiResponses;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.CommandSession;
import io.convoy.cli.output.TimestampFormatter;
import io.convoy.wave.today.Standings;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * The {@code today} command, which lists the open action items, like the console's start page.
 *
 * <p>For each item, {@code act} says what the operator has to do, and {@code heldUp} is the number of clusters that
 * cannot start until then. The <em>standings</em> count the clusters in each migration state; those in {@code trouble}
 * cannot continue without an operator.
 */
@Command(
        name = "today",
        description = "Show what needs attention now, starting with what blocks the most clusters.",
        mixinStandardHelpOptions = true)
final class TodayCommand implements Callable<Integer> {

    private static final List<Column> COLUMNS = List.of(
            Column.fromPointer("what to do", "/act"),
            Column.computed(
                    "holds up",
                    item -> item.path("heldUp").asInt() == 0
                            ? ""
                            : item.path("heldUp").asText()),
            Column.fromPointer("why", "/why"),
            Column.computed("since", item -> TimestampFormatter.formatToMinute(item.path("since")))
                    .wideOnly(),
            Column.fromPointer("command", "/command"));

    @Mixin
    CommandSession session;

    @Override
    public Integer call() {
        JsonNode response = session.client().get("/today");
        AgendaBody agenda = ApiResponses.read(response, AgendaBody.class);
        Standings counts = agenda.standings();
        session.printMessages(
                List.of(counts.moved() + " of " + counts.clusters() + " clusters have moved, " + counts.moving()
                        + " are moving, " + counts.trouble() + " in trouble, " + counts.waiting() + " waiting"));
        session.printList(response.path("items"), COLUMNS);
        agenda.items().forEach(item -> session.printMessages(formatInstructions(item)));
        return 0;
    }

    /** Formats an item's instructions for printing below the table, where columns do not wrap them. */
    private static List<String> formatInstructions(AgendaBody.Item item) {
        List<String> lines = new ArrayList<>();
        item.instructions().forEach(instruction -> lines.add("  - " + instruction));
        if (!lines.isEmpty()) {
            lines.addAll(0, List.of("", item.act() + ":"));
        }
        return lines;
    }
}
