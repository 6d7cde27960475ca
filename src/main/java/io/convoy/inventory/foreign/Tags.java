package io.convoy.inventory.foreign;

import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.FactRow;
import io.convoy.inventory.gathering.Kinds;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The tags of a cloud machine or cluster. Tags that match an inventory column fill that column, and the others become
 * labels.
 */
public record Tags(Map<String, Part> entries) {

    private static final Set<Column> NO_TAGS = Set.of(
            Column.NODES,
            Column.HOST,
            Column.ADDRESS,
            Column.KIND,
            Column.CONTACT_POINTS,
            Column.LOAD,
            Column.DATA_SIZE);

    /**
     * Reads tags written as {@code {key: value}} or in AWS's form, {@code [{Key: …, Value: …}]}. For a duplicate key,
     * the first value wins.
     */
    public static Tags of(Part... parts) {
        Map<String, Part> entries = new LinkedHashMap<>();
        for (Part tags : parts) {
            if (tags.all().stream().anyMatch(tag -> tag.has("Key", "key"))) {
                tags.all()
                        .forEach(tag -> entries.putIfAbsent(tag.at("Key", "key").text(), tag.at("Value", "value")));
            } else {
                tags.entries().forEach(entries::putIfAbsent);
            }
        }
        return new Tags(entries);
    }

    public String name() {
        return entries.entrySet().stream()
                .filter(tag -> tag.getKey().equalsIgnoreCase("name"))
                .map(tag -> tag.getValue().text())
                .findFirst()
                .orElse("");
    }

    /** Returns the kind of cluster, Cassandra or Kafka, that a tag's value mentions. */
    public Optional<String> kind() {
        return entries.values().stream()
                .flatMap(value -> Kinds.in(value.text()).stream())
                .findFirst();
    }

    public void copyTo(FactRow row) {
        entries.forEach((key, value) -> {
            Optional<Column> column = Column.near(key).filter(known -> !NO_TAGS.contains(known));
            if (column.isPresent()) {
                row.with(column.get(), value.place(), value.text());
            } else if (!key.equalsIgnoreCase("name")
                    && !key.toLowerCase(Locale.ROOT).startsWith("aws:")
                    && Column.near(key).isEmpty()) {
                row.label(key, value.place(), value.text());
            }
        });
    }
}
