package io.convoy.cli.commands;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.Session;
import io.convoy.cli.output.Times;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows what was proven of a cluster, or writes the report that customers and auditors get. */
@Command(
        name = "evidence",
        description = "Show what the move of a cluster has proven, or save the report for customers and auditors.",
        footer = {"", "The audit record has the SHA-256 of the JSON file: ./convoy events --help shows how to read it."
        },
        mixinStandardHelpOptions = true)
final class EvidenceCommand implements Callable<Integer> {

    private static final int MOST_ROWS = 10;

    @Parameters(paramLabel = "CLUSTER")
    String cluster;

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description = "Write the report there: a page to print where the name ends in .html, otherwise JSON.")
    @Nullable
    Path file;

    @Mixin
    Session session;

    @Override
    public Integer call() throws IOException {
        ConvoyClient convoy = session.convoy();
        String path = "/clusters/" + UrlText.of(cluster) + "/evidence";
        if (file == null) {
            JsonNode evidence = convoy.get(path);
            session.show(evidence, List.of(), words(evidence));
        } else {
            boolean page = file.toString().toLowerCase(Locale.ROOT).endsWith(".html");
            Files.writeString(file, convoy.getAs(path, page ? "text/html" : "application/json"));
            session.did(cluster, "evidence saved", "Wrote the evidence of " + cluster + " to " + file);
        }
        return 0;
    }

    private static List<String> words(JsonNode evidence) {
        List<String> lines = new ArrayList<>();
        String end = Times.minute(evidence.path("ended"));
        lines.add(evidence.path("cluster").asText() + ": "
                + evidence.path("outcome").asText()
                + (end.isEmpty() ? ", since " + Times.minute(evidence.path("began")) : ", " + end));
        lines.add(evidence.path("plan").path("summary").asText());
        evidence.path("approvals")
                .forEach(word ->
                        lines.add("Approved by " + word.path("by").asText() + ", " + Times.minute(word.path("at"))));
        evidence.path("losses")
                .forEach(loss -> lines.add("Loss accepted by " + loss.path("by").asText() + ": "
                        + loss.path("what").asText() + " ("
                        + loss.path("comment").asText() + ")"));
        evidence.path("decisions").forEach(decision -> {
            if (decision.path("what").asText().matches("(?s)step\\.(overridden|waived) .*")) {
                lines.add(decision.path("by").asText() + ": "
                        + decision.path("what").asText() + " ("
                        + decision.path("comment").asText() + ")");
            }
        });
        evidence.path("left")
                .forEach(leftover -> lines.add("Left: " + leftover.path("text").asText()));
        for (JsonNode step : evidence.path("steps")) {
            if (step.path("check").asBoolean() && step.path("status").asText().equals("DONE")) {
                lines.add("");
                lines.add(step.path("title").asText() + " (" + Times.minute(step.path("at")) + ")");
                step.path("seen").forEach(note -> lines.add("  " + note.asText()));
            }
        }
        evidence.path("measurements").forEach(measurement -> lines.addAll(describe(measurement)));
        return lines;
    }

    private static List<String> describe(JsonNode measurement) {
        List<String> lines = new ArrayList<>(
                List.of("", measurement.path("title").asText() + " (" + Times.minute(measurement.path("at")) + ")"));
        JsonNode rows = measurement.path("rows");
        for (int i = 0; i < Math.min(rows.size(), MOST_ROWS); i++) {
            List<String> cells = new ArrayList<>();
            for (int column = 0; column < rows.get(i).size(); column++) {
                cells.add(measurement.path("columns").path(column).asText() + ": "
                        + rows.get(i).get(column).asText());
            }
            lines.add("  " + String.join("; ", cells));
        }
        if (rows.size() > MOST_ROWS) {
            lines.add("  and " + (rows.size() - MOST_ROWS) + " more; --save writes all");
        }
        measurement.path("unobserved").forEach(gap -> lines.add("  Not observed: " + gap.asText()));
        return lines;
    }
}
