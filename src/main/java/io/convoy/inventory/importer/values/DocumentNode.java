package io.convoy.inventory.importer.values;

import io.convoy.inventory.importer.syntax.SourceItem;
import io.convoy.inventory.importer.syntax.SourceItem.Mapping;
import io.convoy.inventory.importer.syntax.SourceItem.Scalar;
import io.convoy.inventory.importer.syntax.SourceItem.Sequence;
import io.convoy.inventory.importer.syntax.SourceLocation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A null-safe view of a node in another tool's YAML or JSON document. A missing node has empty text and no children, so
 * callers can navigate without checks.
 */
public record DocumentNode(SourceItem item) {

    /** YAML's merge key, which includes the entries of other mappings. */
    private static final String MERGE_KEY = "<<";

    private static final int MAX_MERGED_MAPPINGS = 32;

    /** Returns the value of the first of these keys that is present, or a missing node if none is. */
    public DocumentNode get(String... keys) {
        for (Mapping mapping : resolveMergedMappings()) {
            for (String key : keys) {
                Optional<SourceItem> value = mapping.findValue(key);
                if (value.isPresent()) {
                    return new DocumentNode(value.get());
                }
            }
        }
        return new DocumentNode(new SourceItem.NullValue(item.place()));
    }

    public DocumentNode getPath(String first, String... path) {
        DocumentNode node = get(first);
        for (String key : path) {
            node = node.get(key);
        }
        return node;
    }

    public boolean has(String... keys) {
        return !get(keys).item().isNothing();
    }

    /** Returns the text of a scalar; an empty string for any other node. */
    public String text() {
        return item instanceof Scalar scalar ? scalar.text().strip() : "";
    }

    /** Returns the value as a non-negative integer, or 0 if it is not one. */
    public int intValue() {
        return text().matches("\\d{1,9}(\\.0+)?") ? (int) Double.parseDouble(text()) : 0;
    }

    /**
     * Returns the elements of a list. A single mapping counts as a list of one element, because many tools omit the
     * list when it would have only one.
     */
    public List<DocumentNode> elements() {
        if (item instanceof Sequence sequence) {
            return sequence.items().stream().map(DocumentNode::new).toList();
        }
        return item instanceof Mapping ? List.of(this) : List.of();
    }

    /** Returns the non-empty scalars of a list. A single scalar counts as a list of one element. */
    public List<String> texts() {
        return item instanceof Scalar
                ? List.of(text())
                : elements().stream()
                        .map(DocumentNode::text)
                        .filter(text -> !text.isEmpty())
                        .toList();
    }

    /** Returns the entries of a mapping, including merged ones; empty for any other node. */
    public Map<String, DocumentNode> entries() {
        Map<String, DocumentNode> entries = new LinkedHashMap<>();
        for (Mapping mapping : resolveMergedMappings()) {
            mapping.entries().forEach((key, entry) -> {
                if (!key.equals(MERGE_KEY)) {
                    entries.putIfAbsent(key, new DocumentNode(entry.value()));
                }
            });
        }
        return entries;
    }

    public SourceLocation location() {
        return item.place();
    }

    /**
     * Returns this mapping and those that it includes through merge keys. Their number is limited, because aliases can
     * include the same mappings repeatedly.
     */
    private List<Mapping> resolveMergedMappings() {
        List<Mapping> mappings = new ArrayList<>();
        if (item instanceof Mapping mapping) {
            mappings.add(mapping);
        }
        for (int i = 0; i < Math.min(mappings.size(), MAX_MERGED_MAPPINGS); i++) {
            mappings.get(i).findValue(MERGE_KEY).ifPresent(merged -> new DocumentNode(merged)
                    .elements().stream()
                            .filter(node -> node.item() instanceof Mapping)
                            .limit(MAX_MERGED_MAPPINGS)
                            .forEach(node -> mappings.add((Mapping) node.item())));
        }
        return mappings;
    }
}
