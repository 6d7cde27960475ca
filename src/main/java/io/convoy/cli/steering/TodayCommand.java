package io.convoy.cli.steering;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.Session;
import io.convoy.cli.output.Times;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Says what needs somebody now: the console's first page. */
@Command(
        name = "today",
        description = "Show what needs somebody now, what holds up most clusters first.",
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
        JsonNode today = session.convoy().get("/today");
        JsonNode clusters = today.path("standings");
        session.say(List.of(clusters.path("moved").asText() + " of "
                + clusters.path("clusters").asText() + " clusters have moved, "
                + clusters.path("moving").asText() + " are moving, "
                + clusters.path("trouble").asText() + " in trouble, "
                + clusters.path("waiting").asText() + " waiting"));
        session.list(today.path("items"), COLUMNS);
        today.path("items").forEach(item -> session.say(instructions(item)));
        return 0;
    }

    /** Instructions stand below the table, where no column wraps them. */
    private static List<String> instructions(JsonNode item) {
        List<String> lines = new ArrayList<>();
        item.path("instructions").forEach(instruction -> lines.add("  - " + instruction.asText()));
        if (!lines.isEmpty()) {
            lines.addAll(0, List.of("", item.path("act").asText() + ":"));
        }
        return lines;
    }
}
