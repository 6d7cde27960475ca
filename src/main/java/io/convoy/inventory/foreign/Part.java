package io.convoy.inventory.foreign;

import io.convoy.inventory.file.Item;
import io.convoy.inventory.file.Item.Mapping;
import io.convoy.inventory.file.Item.Scalar;
import io.convoy.inventory.file.Item.Sequence;
import io.convoy.inventory.file.Place;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A null-safe view of a node in another tool's YAML or JSON document. A missing node has empty text and no children, so
 * callers can navigate without checks.
 */
public record Part(Item item) {

    /** YAML's merge key, which includes the entries of other mappings. */
    private static final String MERGE = "<<";

    private static final int MOST_MERGED = 32;

    /** Returns the value of the first of these keys that is present, or a missing node if none is. */
    public Part at(String... keys) {
        for (Mapping mapping : mappings()) {
            for (String key : keys) {
                Optional<Item> value = mapping.value(key);
                if (value.isPresent()) {
                    return new Part(value.get());
                }
            }
        }
        return new Part(new Item.Nothing(item.place()));
    }

    public Part in(String first, String... path) {
        Part part = at(first);
        for (String key : path) {
            part = part.at(key);
        }
        return part;
    }

    public boolean has(String... keys) {
        return !at(keys).item().isNothing();
    }

    /** Returns the text of a scalar; an empty string for any other node. */
    public String text() {
        return item instanceof Scalar scalar ? scalar.text().strip() : "";
    }

    /** Returns the value as a non-negative integer, or 0 if it is not one. */
    public int number() {
        return text().matches("\\d{1,9}") ? Integer.parseInt(text()) : 0;
    }

    /**
     * Returns the elements of a list. A mapping counts as a list of one element, because many tools write it that way.
     */
    public List<Part> all() {
        if (item instanceof Sequence sequence) {
            return sequence.items().stream().map(Part::new).toList();
        }
        return item instanceof Mapping ? List.of(this) : List.of();
    }

    /** Returns the non-empty scalars of a list. A single scalar counts as a list of one element. */
    public List<String> texts() {
        return item instanceof Scalar
                ? List.of(text())
                : all().stream().map(Part::text).filter(text -> !text.isEmpty()).toList();
    }

    /** Returns the entries of a mapping, including merged ones; empty for any other node. */
    public Map<String, Part> entries() {
        Map<String, Part> entries = new LinkedHashMap<>();
        for (Mapping mapping : mappings()) {
            mapping.entries().forEach((key, entry) -> {
                if (!key.equals(MERGE)) {
                    entries.putIfAbsent(key, new Part(entry.value()));
                }
            });
        }
        return entries;
    }

    public Place place() {
        return item.place();
    }

    /**
     * Returns this mapping and those that it includes through merge keys. Their number is limited, because aliases can
     * include the same mappings repeatedly.
     */
    private List<Mapping> mappings() {
        List<Mapping> mappings = new ArrayList<>();
        if (item instanceof Mapping own) {
            mappings.add(own);
        }
        for (int i = 0; i < Math.min(mappings.size(), MOST_MERGED); i++) {
            mappings.get(i).value(MERGE).ifPresent(merged -> new Part(merged)
                    .all().stream()
                            .filter(part -> part.item() instanceof Mapping)
                            .limit(MOST_MERGED)
                            .forEach(part -> mappings.add((Mapping) part.item())));
        }
        return mappings;
    }
}
