package io.convoy.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.convoy.cli.client.ApiResponses;
import io.convoy.inventory.importer.syntax.SourceReport;
import io.convoy.web.api.inventory.ImportBody;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;

/**
 * Prints what an inventory import changed, or would change, as a diff with one line for each cluster and each changed
 * property.
 */
public final class ImportReport {

    private static final int MAX_LISTED = 100;

    private static final List<Column> CHANGE_COLUMNS =
            List.of(Column.fromPointer("cluster", "/cluster"), Column.fromPointer("change", "/change"));

    private final PrintWriter out;

    private ImportReport(PrintWriter out) {
        this.out = out;
    }

    /**
     * Prints the result in the session's format: a diff for users, the whole result for JSON and YAML, and otherwise
     * one row for each affected cluster.
     */
    public static void show(CommandSession session, JsonNode response) {
        ImportBody result = ApiResponses.read(response, ImportBody.class);
        if (session.isHumanReadable()) {
            new ImportReport(session.out()).printReport(result);
        } else if (session.isJsonOrYaml()) {
            session.printList(response, CHANGE_COLUMNS);
        } else {
            session.printWarnings(SourceReport.listCaveats(result.guessed(), result.left()));
            session.printWarnings(result.questions());
            if (result.dryRun()) {
                session.printWarnings(result.newLogins());
            }
            session.printList(listChanges(result), CHANGE_COLUMNS);
        }
    }

    /** Prints the changes that rules or an assessment make to clusters, followed by the messages. */
    public static void showChanges(
            CommandSession session, JsonNode response, List<ImportBody.Changed> changed, List<String> messages) {
        if (session.isJsonOrYaml()) {
            session.printList(response, CHANGE_COLUMNS);
            return;
        }
        if (session.isHumanReadable()) {
            new ImportReport(session.out()).printChanges(changed);
        } else {
            ArrayNode rows = JsonNodeFactory.instance.arrayNode();
            changed.forEach(cluster -> addRow(rows, cluster.name(), "changed"));
            session.printList(rows, CHANGE_COLUMNS);
        }
        session.printWarnings(messages);
    }

    private static ArrayNode listChanges(ImportBody result) {
        ArrayNode rows = JsonNodeFactory.instance.arrayNode();
        result.added().forEach(cluster -> addRow(rows, cluster, "added"));
        result.changed().forEach(cluster -> addRow(rows, cluster.name(), "changed"));
        result.removed().forEach(cluster -> addRow(rows, cluster, "removed"));
        result.missing().forEach(cluster -> addRow(rows, cluster, "missing"));
        return rows;
    }

    private static void addRow(ArrayNode rows, String cluster, String change) {
        rows.addObject().put("cluster", cluster).put("change", change);
    }

    /**
     * Prints the diff for a terminal. In the result, {@code understood} describes what was found in the files, {@code
     * guessed} lists inferred values, {@code left} the content that was not imported, and {@code questions} what the
     * operator must still supply. A cluster's {@code facts} describe its properties.
     */
    private void printReport(ImportBody result) {
        result.recognisedAs().forEach(format -> out.println("Read as " + format));
        result.understood().forEach(note -> out.println("  " + note));
        SourceReport.describeGuesses(result.guessed()).forEach(out::println);
        printClusters("+", result.added(), result.facts());
        printChanges(result.changed());
        printClusters("-", result.removed(), result.facts());
        if (!result.missing().isEmpty()) {
            out.println("Not in the file, but kept (--prune removes them):");
            printClusters(" ", result.missing(), result.facts());
        }
        SourceReport.describeOmissions(result.left()).forEach(out::println);
        result.questions().forEach(question -> out.println("To check: " + question));
        if (result.dryRun()) {
            result.newLogins().forEach(out::println);
        }
        printTotals(result);
        out.flush();
    }

    private void printClusters(String sign, List<String> names, Map<String, String> facts) {
        names.stream()
                .limit(MAX_LISTED)
                .forEach(name -> out.printf("%s %s  %s%n", sign, name, facts.getOrDefault(name, "")));
        printOmitted(names.size());
    }

    private void printChanges(List<ImportBody.Changed> clusters) {
        clusters.stream().limit(MAX_LISTED).forEach(cluster -> {
            out.println("~ " + cluster.name());
            cluster.facts()
                    .forEach(fact -> out.printf(
                            "    %s: %s%n",
                            fact.fact(), PlanDifferenceFormatter.describeChange(fact.before(), fact.after())));
        });
        printOmitted(clusters.size());
    }

    private void printOmitted(int total) {
        if (total > MAX_LISTED) {
            out.println("  … and " + (total - MAX_LISTED) + " more");
        }
    }

    private void printTotals(ImportBody result) {
        String conditional = result.dryRun() ? "would be " : "";
        out.printf(
                "%d clusters %sadded, %d %schanged, %d %sremoved, %d unchanged%n",
                result.added().size(),
                conditional,
                result.changed().size(),
                conditional,
                result.removed().size(),
                conditional,
                result.unchanged());
    }
}
