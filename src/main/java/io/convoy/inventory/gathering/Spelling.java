package io.convoy.inventory.gathering;

import io.convoy.inventory.file.Item.Scalar;
import io.convoy.inventory.file.Notes;
import io.convoy.inventory.model.Quoted;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Converts values from tables and tools to the inventory's spelling, and notes each conversion in the import report.
 */
record Spelling(Notes notes) {

    private static final Map<String, String> PROVIDERS = Map.of(
            "amazon web services", "aws",
            "amazon", "aws",
            "google cloud platform", "gcp",
            "google cloud", "gcp",
            "microsoft azure", "azure");

    /**
     * The columns whose exact spelling does not matter, so that spaces and other invalid characters can be replaced
     * with hyphens.
     */
    private static final List<Column> NAMES = List.of(Column.RACK, Column.NODE_SIZE, Column.TIER, Column.HOST);

    private static final int LONGEST = 128;

    Scalar of(Column column, Scalar fact) {
        String text = fact.text();
        String read =
                switch (column) {
                    case KIND -> Kinds.named(text).orElse(text);
                    case ENVIRONMENT -> EnvironmentWords.of(text).orElse(text);
                    case PROVIDER -> PROVIDERS.getOrDefault(text.toLowerCase(Locale.ROOT), text);
                    case VERSION -> VersionWords.number(text);
                    default -> NAMES.contains(column) && text.length() <= LONGEST ? word(text) : text;
                };
        if (!read.equalsIgnoreCase(text)) {
            notes.guessed(fact.place(), column.header() + " " + Quoted.of(text) + " was read as " + read);
        }
        return read.equals(text) ? fact : new Scalar(fact.place(), read);
    }

    private static String word(String text) {
        String word = text.replaceAll("[^A-Za-z0-9._-]+", "-").replaceAll("^[._-]+|[._-]+$", "");
        return word.isEmpty() ? text : word;
    }
}
