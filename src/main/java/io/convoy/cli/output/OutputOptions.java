package io.convoy.cli.output;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.stream.StreamSupport;
import picocli.CommandLine.Option;

/** The option {@code -o table|wide|json|yaml|csv|name}, and the printing of results in the chosen format. */
public final class OutputOptions {

    public enum OutputFormat {
        TABLE,
        WIDE,
        JSON,
        YAML,
        CSV,
        NAME;

        /** Returns the name as it is typed on the command line. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Option(
            names = {"-o", "--output"},
            description = "How to show it: ${COMPLETION-CANDIDATES}.",
            defaultValue = "table")
    public OutputFormat form = OutputFormat.TABLE;

    private final ObjectMapper json = new ObjectMapper();
    private final YAMLMapper yaml = YAMLMapper.builder()
            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
            .build();

    /** Prints the items of a list response in the chosen format. The first column must hold each item's name. */
    public void printItems(PrintWriter out, JsonNode items, List<Column> columns) {
        switch (form) {
            case JSON -> out.println(toPrettyJson(items));
            case YAML -> out.print(toYaml(items));
            case NAME -> items.forEach(item -> out.println(columns.get(0).valueOf(item)));
            case CSV -> printCsv(out, items, columns);
            case TABLE ->
                printTable(
                        out,
                        items,
                        columns.stream().filter(column -> !column.wide()).toList());
            case WIDE -> printTable(out, items, columns);
        }
        out.flush();
    }

    private static void printTable(PrintWriter out, JsonNode items, List<Column> columns) {
        TextTable table = new TextTable(columns.stream().map(Column::title).toList());
        items.forEach(item -> table.addRow(
                columns.stream().map(column -> column.valueOf(item)).toList()));
        out.print(table.render(Terminal.width()));
        if (items.isEmpty()) {
            out.println("(none)");
        }
    }

    private static void printCsv(PrintWriter out, JsonNode items, List<Column> columns) {
        out.println(String.join(",", columns.stream().map(Column::title).toList()));
        StreamSupport.stream(items.spliterator(), false)
                .map(item -> columns.stream()
                        .map(column -> quoteCsvCell(column.valueOf(item)))
                        .toList())
                .forEach(cells -> out.println(String.join(",", cells)));
    }

    private static String quoteCsvCell(String cell) {
        return cell.matches("[^\",\n]*") ? cell : '"' + cell.replace("\"", "\"\"") + '"';
    }

    private String toPrettyJson(JsonNode node) {
        try {
            return json.writerWithDefaultPrettyPrinter().writeValueAsString(node);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("A JSON tree can always be written", e);
        }
    }

    private String toYaml(JsonNode node) {
        try {
            return yaml.writeValueAsString(node);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("A JSON tree can always be written as YAML", e);
        }
    }
}
