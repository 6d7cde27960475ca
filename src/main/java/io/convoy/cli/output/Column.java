package io.convoy.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.function.Function;

/**
 * A column of a table in the command line's output.
 *
 * @param extractor computes a cell's text from an item
 * @param wide whether the column is shown only with {@code -o wide} and {@code -o csv}
 */
public record Column(String title, Function<JsonNode, String> extractor, boolean wide) {

    /** Creates a column that shows the text at a JSON pointer. */
    public static Column fromPointer(String title, String pointer) {
        return new Column(title, item -> item.at(pointer).asText(""), false);
    }

    public static Column computed(String title, Function<JsonNode, String> extractor) {
        return new Column(title, extractor, false);
    }

    public Column wideOnly() {
        return new Column(title, extractor, true);
    }

    String valueOf(JsonNode item) {
        return extractor.apply(item);
    }
}
