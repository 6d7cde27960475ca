package io.convoy.inventory.binding;

import io.convoy.inventory.file.Item;
import io.convoy.inventory.file.Item.Mapping;
import io.convoy.inventory.file.Item.Scalar;
import io.convoy.inventory.file.Item.Sequence;
import io.convoy.inventory.file.NearestWord;
import io.convoy.inventory.file.Place;
import io.convoy.inventory.file.Problems;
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
final class Fields {

    private final Mapping mapping;
    private final Problems problems;
    private final int problemsBefore;
    private final Set<String> misspelled = new HashSet<>();

    private Fields(Mapping mapping, Problems problems) {
        this.mapping = mapping;
        this.problems = problems;
        this.problemsBefore = problems.count();
    }

    /**
     * Creates a reader for the item, or returns empty if it is not a mapping. Each unknown key is reported, with the
     * most similar known key as a suggestion.
     */
    static Optional<Fields> of(Item item, Problems problems, List<String> known) {
        if (!(item instanceof Mapping mapping)) {
            problems.add(item.place(), "Found " + item.description() + ": write the keys " + String.join(", ", known));
            return Optional.empty();
        }
        Fields fields = new Fields(mapping, problems);
        mapping.entries().forEach((key, entry) -> {
            if (!known.contains(key)) {
                fields.reportUnknown(key, entry.key(), known);
            }
        });
        return Optional.of(fields);
    }

    /**
     * Returns whether no problem has been recorded since this reader was created. Only then may the caller build an
     * object from the values.
     */
    boolean sound() {
        return problems.count() == problemsBefore;
    }

    Place place() {
        return mapping.place();
    }

    Optional<Item> item(String key) {
        return mapping.value(key);
    }

    boolean has(String key) {
        return item(key).isPresent();
    }

    /** Returns the key's text without validating it. */
    Optional<String> text(String key) {
        return item(key)
                .filter(Scalar.class::isInstance)
                .map(item -> ((Scalar) item).text().strip());
    }

    <T> Optional<T> optional(String key, Function<String, T> reader) {
        return optional(key, Optional.empty(), reader);
    }

    /** Parses the key's value, or the inherited value if the key is absent. */
    <T> Optional<T> optional(String key, Optional<Item> inherited, Function<String, T> reader) {
        return item(key).or(() -> inherited).flatMap(item -> read(key, item, reader));
    }

    <T> Optional<T> required(String key, Function<String, T> reader) {
        reportIf(!has(key), key, "is missing");
        return optional(key, reader);
    }

    /** Parses the key's value, or the inherited value if the key is absent. Records a problem if there is neither. */
    <T> Optional<T> required(String key, Optional<Item> inherited, Function<String, T> reader) {
        reportIf(!has(key) && inherited.isEmpty(), key, "is missing, here and in 'defaults'");
        return optional(key, inherited, reader);
    }

    /** Returns the items of the key's list; empty if the key is absent. */
    List<Item> list(String key) {
        return item(key).map(item -> items(key, item)).orElse(List.of());
    }

    /** Returns the items of the key's list. Records a problem if the list is absent or empty. */
    List<Item> requiredList(String key) {
        List<Item> items = list(key);
        reportIf(!has(key), key, "is missing");
        reportIf(has(key) && items.isEmpty(), key, "is empty: name at least one");
        return items;
    }

    private void reportIf(boolean wrong, String key, String message) {
        if (!wrong || misspelled.contains(key)) {
            return;
        }
        String column = mapping.columns().get(key);
        problems.add(place(), column == null ? "'" + key + "' " + message : "Column '" + column + "' is empty");
    }

    private <T> Optional<T> read(String key, Item item, Function<String, T> reader) {
        if (!(item instanceof Scalar scalar)) {
            problems.add(item.place(), "'" + key + "' must be a single value, not " + item.description());
            return Optional.empty();
        }
        return problems.attempt(scalar.place(), () -> reader.apply(scalar.text().strip()));
    }

    private List<Item> items(String key, Item item) {
        if (!(item instanceof Sequence sequence)) {
            problems.add(item.place(), "'" + key + "' must be a list, not " + item.description());
            return List.of();
        }
        return sequence.items();
    }

    private void reportUnknown(String key, Place place, List<String> known) {
        Optional<String> nearest = NearestWord.to(key, known);
        nearest.ifPresent(misspelled::add);
        String advice = nearest.map(word -> "did you mean '" + word + "'?")
                .orElse("known here are " + String.join(", ", known));
        problems.add(place, "Unknown key " + Quoted.of(key) + ": " + advice);
    }
}
