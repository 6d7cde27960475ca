package io.convoy.cli.commands;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ApiResponses;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.CommandSession;
import io.convoy.cli.output.TimestampFormatter;
import io.convoy.migration.evidence.Evidence;
import io.convoy.migration.execution.notes.Measurement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code evidence} command, which shows the approvals, checks and measurements that a cluster's migration recorded,
 * or saves them as a report for customers and auditors.
 */
@Command(
        name = "evidence",
        description = "Show what the move of a cluster has proven, or save the report for customers and auditors.",
        footer = {"", "The audit record has the SHA-256 of the JSON file: convoy events --help shows how to read it."},
        mixinStandardHelpOptions = true)
final class EvidenceCommand implements Callable<Integer> {

    private static final int MAX_ROWS = 10;

    @Parameters(paramLabel = "CLUSTER")
    String cluster;

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description = "Write the report there: a page to print where the name ends in .html, otherwise JSON.")
    @Nullable
    Path file;

    @Mixin
    CommandSession session;

    @Override
    public Integer call() throws IOException {
        ConvoyClient client = session.client();
        String path = "/clusters/" + UrlText.encode(cluster) + "/evidence";
        if (file == null) {
            JsonNode evidence = client.get(path);
            session.printResult(evidence, List.of(), formatEvidence(ApiResponses.read(evidence, Evidence.class)));
        } else {
            boolean asHtml = file.toString().toLowerCase(Locale.ROOT).endsWith(".html");
            Files.writeString(file, client.getAs(path, asHtml ? "text/html" : "application/json"));
            session.printActionResult(cluster, "evidence saved", "Wrote the evidence of " + cluster + " to " + file);
        }
        return 0;
    }

    /**
     * Formats the report for a terminal: the outcome, the approvals, the accepted data losses, the steps that an
     * operator overrode or whose checks were waived, what an abandoned run left to do ({@code left}), each passed check
     * with its observations ({@code seen}), and the measurements.
     */
    private static List<String> formatEvidence(Evidence evidence) {
        List<String> lines = new ArrayList<>();
        lines.add(evidence.cluster() + ": " + evidence.outcome() + ", "
                + evidence.ended()
                        .map(TimestampFormatter::formatToMinute)
                        .orElse("since " + TimestampFormatter.formatToMinute(evidence.began())));
        lines.add(evidence.plan().summary());
        evidence.approvals()
                .forEach(approval -> lines.add(
                        "Approved by " + approval.by() + ", " + TimestampFormatter.formatToMinute(approval.at())));
        evidence.losses().forEach(loss -> lines.add("Loss accepted by " + describeDecision(loss)));
        evidence.decisions().stream()
                .filter(decision -> decision.what()
                        .matches("(?s)step\\.(overridden|waived) .*|cluster\\.change-accepted.*|run\\.tuned.*"))
                .forEach(decision -> lines.add(describeDecision(decision)));
        evidence.left().forEach(leftover -> lines.add("Left: " + leftover.text()));
        for (Evidence.StepEvidence step : evidence.steps()) {
            if (step.check() && step.status().equals("DONE")) {
                lines.add("");
                lines.add(step.title() + " ("
                        + step.at().map(TimestampFormatter::formatToMinute).orElse("") + ")");
                step.seen().forEach(note -> lines.add("  " + note));
            }
        }
        evidence.measurements().forEach(measurement -> lines.addAll(formatMeasurement(measurement)));
        return lines;
    }

    private static String describeDecision(Evidence.OperatorDecision decision) {
        return decision.by() + ": " + decision.what() + " (" + decision.comment() + ")";
    }

    private static List<String> formatMeasurement(Measurement measurement) {
        List<String> lines = new ArrayList<>(
                List.of("", measurement.title() + " (" + TimestampFormatter.formatToMinute(measurement.at()) + ")"));
        measurement.rows().stream()
                .limit(MAX_ROWS)
                .forEach(row -> lines.add(IntStream.range(0, row.size())
                        .mapToObj(column -> measurement.columns().get(column) + ": " + row.get(column))
                        .collect(Collectors.joining("; ", "  ", ""))));
        if (measurement.rows().size() > MAX_ROWS) {
            lines.add("  and " + (measurement.rows().size() - MAX_ROWS) + " more; --save writes all");
        }
        measurement.unobserved().forEach(gap -> lines.add("  Not observed: " + gap));
        return lines;
    }
}
