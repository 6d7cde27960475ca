package io.convoy.inventory.importer.merge;

import io.convoy.inventory.importer.syntax.SourceItem.Scalar;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The operator's instructions for reading files in external formats, with the values that those files lack.
 *
 * @param columns maps a table's lower-case header to a column name, {@code label} or {@code ignore}
 * @param clusters maps a cluster's name in the files, or a value of its {@link ClusterIdentity}, to its name in the inventory
 * @param versions maps a cluster's name in the inventory to its version, whatever the files say
 * @param values the default for each column, used when no file gives a value
 */
public record SourceMapping(
        Map<String, String> columns,
        Map<String, String> clusters,
        Map<String, Scalar> versions,
        Map<Column, Scalar> values) {

    public static final SourceMapping NONE = new SourceMapping(Map.of(), Map.of(), Map.of(), Map.of());

    public static final String LABEL = "label";
    public static final String IGNORE = "ignore";

    public SourceMapping {
        columns = Map.copyOf(columns);
        clusters = Map.copyOf(clusters);
        versions = Map.copyOf(versions);
        values = Map.copyOf(values);
    }

    /**
     * Returns what the operator's mapping file assigns to a table header: the name of an inventory column, {@code
     * label} to import the column as a label, or {@code ignore} to skip it. Returns empty if the header is not mapped.
     */
    public Optional<String> findColumnTarget(String header) {
        return Optional.ofNullable(columns.get(header.strip().toLowerCase(Locale.ROOT)));
    }

    public SourceMapping withColumn(String header, String target) {
        Map<String, String> extended = new HashMap<>(columns);
        extended.put(header.strip().toLowerCase(Locale.ROOT), target);
        return new SourceMapping(extended, clusters, versions, values);
    }

    public Optional<Scalar> findDefault(Column column) {
        return Optional.ofNullable(values.get(column));
    }

    void fillDefault(Column column, MergedFacts facts, String key) {
        if (!facts.has(key)) {
            findDefault(column).ifPresent(value -> facts.add(key, value));
        }
    }
}
