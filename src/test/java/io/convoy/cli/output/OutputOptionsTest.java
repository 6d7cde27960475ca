package io.convoy.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.convoy.cli.output.OutputOptions.OutputFormat;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutputOptionsTest {

    private static String print(OutputFormat format, String team) {
        OutputOptions options = new OutputOptions();
        options.form = format;
        ArrayNode items = JsonNodeFactory.instance.arrayNode();
        items.addObject().put("team", team);
        StringWriter out = new StringWriter();
        options.printItems(new PrintWriter(out), items, List.of(Column.fromPointer("team", "/team")));
        return out.toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "+1", "-1+1", "@SUM(A1)", "\t=1", " =1"})
    void csvKeepsAFormulaAsText(String team) {
        assertThat(print(OutputFormat.CSV, team).lines()).containsExactly("team", "'" + team);
    }

    @Test
    void csvQuotesSeparatorsAndReplacesEscapeCodes() {
        assertThat(print(OutputFormat.CSV, "a,\"b\"\r=c\033[2J")).endsWith("\"a,\"\"b\"\"\r=c [2J\"\n");
    }

    @Test
    void aCellOfATableCannotMoveTheCursorOrReverseItsLine() {
        String team = "a\033[2J\tb\r\nc" + Character.toString(0x202E) + "d";

        assertThat(print(OutputFormat.TABLE, team).lines()).containsExactly("TEAM", "a [2J b  c d");
        assertThat(print(OutputFormat.NAME, team).lines()).containsExactly("a [2J b  c d");
    }

    @Test
    void theSummaryCountsStatesInTheirOrderAndKeepsUnknownOnes() {
        ArrayNode clusters = JsonNodeFactory.instance.arrayNode();
        List.of("NOT_STARTED", "FUTURE", "MOVED", "WAITING_FOR_PERSON", "MOVED")
                .forEach(state -> clusters.addObject().put("migrationState", state));

        assertThat(FleetSummary.describe(clusters))
                .isEqualTo("5 clusters: 2 moved, 1 waiting for a person, 1 not started, 1 future");
    }
}
