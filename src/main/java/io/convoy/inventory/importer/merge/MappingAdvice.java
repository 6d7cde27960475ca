package io.convoy.inventory.importer.merge;

import io.convoy.inventory.importer.syntax.YamlWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** Writes the mapping file with which a refused import would work. */
public final class MappingAdvice {

    private MappingAdvice() {}

    /** Returns the remedy of a refusal: the operator's mapping, extended by the given entries. */
    public static String format(
            SourceMapping given,
            Map<String, String> columns,
            Map<String, String> clusters,
            Map<Column, String> values) {
        Map<String, String> allClusters = new TreeMap<>(clusters);
        allClusters.putAll(given.clusters());
        Map<String, String> versions = new TreeMap<>();
        given.versions().forEach((cluster, version) -> versions.put(cluster, version.text()));
        Map<String, String> allValues = new TreeMap<>();
        values.forEach((column, value) -> allValues.put(column.header(), value));
        given.values().forEach((column, value) -> allValues.put(column.header(), value.text()));
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("apiVersion", "convoy/v1");
        tree.put("kind", "Mapping");
        tree.put("columns", columns);
        tree.put("clusters", allClusters);
        tree.put("versions", versions);
        tree.put("values", allValues);
        tree.values().removeIf(Map.of()::equals);
        return "This mapping is a proposal: correct it, replace any <value>, save it, and import with it (--mapping FILE)\n\n"
                + YamlWriter.write(tree);
    }

    /** Returns a value that an import refuses until the operator has replaced it. */
    public static String placeholderFor(Column column) {
        return "<" + column.header() + ">";
    }
}
