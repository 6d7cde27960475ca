package io.convoy.inventory.importer.binding;

import io.convoy.common.base.NearestWord;
import io.convoy.inventory.importer.syntax.ProblemCollector;
import io.convoy.inventory.importer.syntax.SourceItem;
import io.convoy.inventory.importer.syntax.SourceItem.Mapping;
import io.convoy.inventory.importer.syntax.SourceItem.Scalar;
import io.convoy.inventory.importer.syntax.SourceItem.Sequence;
import io.convoy.inventory.importer.syntax.SourceLocation;
import io.convoy.inventory.model.Quoted;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads the values of one YAML or JSON mapping by key. An invalid or missing value is recorded as a problem and
 * returned as empty.
 */
public final class FieldReader {

    private final Mapping mapping;
    private final ProblemCollector problems;
    private final int problemsBefore;
    /**
     * The valid keys that an error message has already suggested in place of a misspelled key. They are not reported a
     * second time as missing.
     */
    private final Set<String> misspelledKeys = new HashSet<>();

    private FieldReader(Mapping mapping, ProblemCollector problems) {
        this.mapping = mapping;
        this.problems = problems;
        this.problemsBefore = problems.count();
    }

    /**
     * Creates a reader for the item, or returns empty if it is not a mapping. Each unknown key is reported, with the
     * most similar known key as a suggestion.
     */
    public static Optional<FieldReader> of(SourceItem item, ProblemCollector problems, List<String> knownKeys) {
        if (!(item instanceof Mapping mapping)) {
            problems.add(
                    item.place(), "Found " + item.description() + ": write the keys " + String.join(", ", knownKeys));
            return Optional.empty();
        }
        FieldReader fields = new FieldReader(mapping, problems);
        mapping.entries().forEach((key, entry) -> {
            if (!knownKeys.contains(key)) {
                fields.reportUnknownKey(key, entry.key(), knownKeys);
            }
        });
        return Optional.of(fields);
    }

    /**
     * Returns whether no problem has been recorded since this reader was created. Only then may the caller build an
     * object from the values.
     */
    boolean hasNoProblems() {
        return problems.count() == problemsBefore;
    }

    /** Returns the mapping's location in the file. */
    SourceLocation place() {
        return mapping.place();
    }

    public Optional<SourceItem> findItem(String key) {
        return mapping.findValue(key);
    }

    /** Returns whether the key is written without a value, which otherwise counts as absent. */
    boolean isBlank(String key) {
        return mapping.entries().containsKey(key) && !has(key);
    }

    public boolean has(String key) {
        return findItem(key).isPresent();
    }

    /** Returns the key's value without validating it; empty if it is absent or not a scalar. */
    Optional<String> findRawText(String key) {
        return findItem(key)
                .filter(Scalar.class::isInstance)
                .map(item -> ((Scalar) item).text().strip());
    }

    public <T> Optional<T> readOptional(String key, Function<String, T> parser) {
        return readOptional(key, Optional.empty(), parser);
    }

    /** Parses the key's value, or the inherited value if the key is absent. */
    <T> Optional<T> readOptional(String key, Optional<SourceItem> inherited, Function<String, T> parser) {
        return findItem(key).or(() -> inherited).flatMap(item -> parseScalar(key, item, parser));
    }

    public <T> Optional<T> readRequired(String key, Function<String, T> parser) {
        reportIf(!has(key), key, "is missing");
        return readOptional(key, parser);
    }

    /** Parses the key's value, or the inherited value if the key is absent. Records a problem if there is neither. */
    <T> Optional<T> readRequired(String key, Optional<SourceItem> inherited, Function<String, T> parser) {
        reportIf(!has(key) && inherited.isEmpty(), key, "is missing, here and in 'defaults'");
        return readOptional(key, inherited, parser);
    }

    /** Returns the items of the key's list; empty if the key is absent. */
    public List<SourceItem> readList(String key) {
        return findItem(key).map(item -> toListItems(key, item)).orElse(List.of());
    }

    /** Returns the items of the key's list. Records a problem if the list is absent or empty. */
    List<SourceItem> readRequiredList(String key) {
        List<SourceItem> items = readList(key);
        reportIf(!has(key), key, "is missing");
        reportIf(has(key) && items.isEmpty(), key, "is empty: name at least one");
        return items;
    }

    /**
     * Records a problem with a key if {@code hasProblem} is true. For values imported from a table, the message names
     * the table's column instead of the key.
     */
    private void reportIf(boolean hasProblem, String key, String message) {
        if (!hasProblem || misspelledKeys.contains(key)) {
            return;
        }
        String column = mapping.columns().get(key);
        problems.add(place(), column == null ? "'" + key + "' " + message : "Column '" + column + "' is empty");
    }

    private <T> Optional<T> parseScalar(String key, SourceItem item, Function<String, T> parser) {
        if (!(item instanceof Scalar scalar)) {
            problems.add(item.place(), "'" + key + "' must be a single value, not " + item.description());
            return Optional.empty();
        }
        return problems.tryParse(
                scalar.place(), () -> parser.apply(scalar.text().strip()));
    }

    private List<SourceItem> toListItems(String key, SourceItem item) {
        if (!(item instanceof Sequence sequence)) {
            problems.add(item.place(), "'" + key + "' must be a list, not " + item.description());
            return List.of();
        }
        return sequence.items();
    }

    private void reportUnknownKey(String key, SourceLocation location, List<String> knownKeys) {
        Optional<String> nearestKey = NearestWord.find(key, knownKeys);
        nearestKey.ifPresent(misspelledKeys::add);
        String advice = nearestKey
                .map(word -> "did you mean '" + word + "'?")
                .orElse("known here are " + String.join(", ", knownKeys));
        problems.add(location, "Unknown key " + Quoted.of(key) + ": " + advice);
    }
}
