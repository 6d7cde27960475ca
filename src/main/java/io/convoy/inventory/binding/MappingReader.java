package io.convoy.inventory.binding;

import io.convoy.inventory.file.Item;
import io.convoy.inventory.file.Item.Entry;
import io.convoy.inventory.file.Item.Scalar;
import io.convoy.inventory.file.NearestWord;
import io.convoy.inventory.file.Problems;
import io.convoy.inventory.file.YamlTree;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.SourceMapping;
import io.convoy.inventory.model.Quoted;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads a mapping file ({@code --mapping}), in which the operator describes how to interpret files that are not in
 * Convoy's format.
 */
final class MappingReader {

    private static final List<String> KEYS = List.of("apiVersion", "kind", "columns", "clusters", "values");
    private static final List<String> COLUMNS =
            Arrays.stream(Column.values()).map(Column::header).toList();
    private static final List<String> MEANINGS = Stream.concat(
                    COLUMNS.stream(), Stream.of(SourceMapping.LABEL, SourceMapping.IGNORE))
            .toList();

    private final Problems problems;

    private MappingReader(Problems problems) {
        this.problems = problems;
    }

    static SourceMapping read(String text, Problems problems) {
        Item tree = YamlTree.read(text, problems, InventoryReader.DEEPEST);
        Fields fields = Fields.of(tree, problems, KEYS).orElseThrow(problems::refusal);
        MappingReader reader = new MappingReader(problems);
        Map<String, String> columns = new HashMap<>();
        reader.entries(fields, "columns")
                .forEach((header, meaning) ->
                        columns.put(header.strip().toLowerCase(Locale.ROOT), reader.known(meaning, MEANINGS)));
        Map<String, String> clusters = new HashMap<>();
        reader.entries(fields, "clusters").forEach((name, own) -> clusters.put(name, own.text()));
        SourceMapping mapping = new SourceMapping(columns, clusters, reader.values(fields));
        problems.throwIfAny();
        return mapping;
    }

    private Map<Column, Scalar> values(Fields fields) {
        Map<Column, Scalar> values = new EnumMap<>(Column.class);
        entries(fields, "values").forEach((name, value) -> Column.of(name)
                .ifPresentOrElse(
                        column -> values.put(column, value),
                        () -> problems.add(value.place(), notKnown(name, COLUMNS))));
        return values;
    }

    private String known(Scalar meaning, List<String> known) {
        if (!known.contains(meaning.text())) {
            problems.add(meaning.place(), notKnown(meaning.text(), known));
        }
        return meaning.text();
    }

    private static String notKnown(String word, List<String> known) {
        return Quoted.of(word) + " is not a column: "
                + NearestWord.to(word, known)
                        .map(near -> "did you mean '" + near + "'?")
                        .orElse("write one of " + String.join(", ", known));
    }

    /** Returns the scalar entries of the mapping under the key; empty if the key is absent. */
    private Map<String, Scalar> entries(Fields fields, String key) {
        Map<String, Scalar> entries = new HashMap<>();
        fields.item(key).ifPresent(item -> {
            if (item instanceof Item.Mapping mapping) {
                mapping.entries().forEach((name, entry) -> scalar(entry).ifPresent(value -> entries.put(name, value)));
            } else {
                problems.add(item.place(), "'" + key + "' has keys and values");
            }
        });
        return entries;
    }

    private Optional<Scalar> scalar(Entry entry) {
        if (entry.value() instanceof Scalar scalar) {
            return Optional.of(new Scalar(scalar.place(), scalar.text().strip()));
        }
        if (!entry.value().isNothing()) {
            problems.add(entry.value().place(), "Found " + entry.value().description() + ": write a single value");
        }
        return Optional.empty();
    }
}
