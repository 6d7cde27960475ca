package io.convoy.cli.steering;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.api.program.AgendaBody;
import io.convoy.cli.client.Answers;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.Session;
import io.convoy.cli.output.Times;
import io.convoy.wave.today.Standings;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code today} command, which lists the open action items, like the console's start page. */
@Command(
        name = "today",
        description = "Show what needs attention now, starting with what blocks the most clusters.",
        mixinStandardHelpOptions = true)
final class TodayCommand implements Callable<Integer> {

    private static final List<Column> COLUMNS = List.of(
            Column.at("what to do", "/act"),
            Column.by(
                    "holds up",
                    item -> item.path("heldUp").asInt() == 0
                            ? ""
                            : item.path("heldUp").asText()),
            Column.at("why", "/why"),
            Column.by("since", item -> Times.minute(item.path("since"))).onlyWide(),
            Column.at("command", "/command"));

    @Mixin
    Session session;

    @Override
    public Integer call() {
        JsonNode answer = session.convoy().get("/today");
        AgendaBody agenda = Answers.read(answer, AgendaBody.class);
        Standings counts = agenda.standings();
        session.say(List.of(counts.moved() + " of " + counts.clusters() + " clusters have moved, " + counts.moving()
                + " are moving, " + counts.trouble() + " in trouble, " + counts.waiting() + " waiting"));
        session.list(answer.path("items"), COLUMNS);
        agenda.items().forEach(item -> session.say(instructions(item)));
        return 0;
    }

    /** Formats an item's instructions for printing below the table, where columns do not wrap them. */
    private static List<String> instructions(AgendaBody.Item item) {
        List<String> lines = new ArrayList<>();
        item.instructions().forEach(instruction -> lines.add("  - " + instruction));
        if (!lines.isEmpty()) {
            lines.addAll(0, List.of("", item.act() + ":"));
        }
        return lines;
    }
}
