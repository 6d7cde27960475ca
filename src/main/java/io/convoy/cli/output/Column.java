package io.convoy.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.function.Function;

/**
 * A column of a table in the command line's output.
 *
 * @param extractor computes a cell's text from an item
 * @param wide whether the column is shown only with {@code -o wide} and {@code -o csv}
 */
public record Column(String title, Function<JsonNode, String> value, boolean wide) {

    /** Creates a column that shows the text at a JSON pointer. */
    public static Column at(String title, String pointer) {
        return new Column(title, item -> item.at(pointer).asText(""), false);
    }

    public static Column by(String title, Function<JsonNode, String> value) {
        return new Column(title, value, false);
    }

    public Column onlyWide() {
        return new Column(title, value, true);
    }

    String of(JsonNode item) {
        return value.apply(item);
    }
}
