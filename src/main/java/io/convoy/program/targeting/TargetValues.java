package io.convoy.program.targeting;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.common.base.Json;
import io.convoy.inventory.document.ClusterDocument;
import io.convoy.inventory.document.ClusterTrees;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.inventory.store.ResolvedCluster;
import io.convoy.inventory.targets.TargetField;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The values of a cluster's access and target, each with its origin. */
public record TargetValues(String cluster, List<Value> values, List<String> notes) {

    /**
     * One value.
     *
     * @param key its path in the inventory, or as in {@code target.region/dc1} for the successor of a datacenter
     * @param origin {@code cluster}, {@code default}, or {@code rule} and the rule's name
     */
    public record Value(String key, String value, String origin) {}

    static TargetValues of(ResolvedCluster resolved) {
        Cluster cluster = resolved.effective();
        List<Value> values = new ArrayList<>();
        for (TargetDatacenter planned :
                cluster.target().map(MigrationTarget::datacenters).orElse(List.of())) {
            String source = cluster.findSourceOf(planned).name();
            BiConsumer<String, String> add = (path, text) ->
                    values.add(new Value(path, text, resolved.origins().getOrDefault(path, MatchedRules.OWN)));
            Stream.of(TargetField.values())
                    .filter(TargetField::isPerDatacenter)
                    .forEach(field -> add.accept(
                            DatacenterRules.pathOf(source, field), field.describe(cluster, planned.datacenter())));
            planned.diskSize().ifPresent(size -> add.accept(DatacenterRules.pathOfDisk(source), size.toDiskString()));
        }
        JsonNode tree = Json.parse(ClusterDocument.of(cluster).json());
        ObjectNode own = ClusterTrees.toStatedTree(resolved.own());
        Stream.of(TargetField.values())
                .filter(field -> cluster.labels().containsKey(field.label()))
                .forEach(field -> own.withObjectProperty("target")
                        .put(field.word(), cluster.labels().get(field.label())));
        Stream.of("target", "access", "metadata")
                .forEach(section -> collect(section, tree.path(section), own.path(section), resolved, values));
        values.removeIf(value -> value.value().isEmpty());
        return new TargetValues(cluster.name().value(), List.copyOf(values), resolved.notes());
    }

    private static void collect(
            String path, JsonNode node, JsonNode own, ResolvedCluster resolved, List<Value> values) {
        if (node.isObject()) {
            node.properties()
                    .forEach(entry -> collect(
                            path + "." + entry.getKey(), entry.getValue(), own.path(entry.getKey()), resolved, values));
        } else if (!path.equals("target.datacenters")) {
            values.add(new Value(
                    path,
                    format(node),
                    own.isMissingNode()
                            ? resolved.origins().getOrDefault(path, MatchedRules.DEFAULT)
                            : MatchedRules.OWN));
        }
    }

    /** Formats a value for a table or an input. The items of a list are separated by commas. */
    public static String format(JsonNode node) {
        if (!node.isArray()) {
            return node.isObject() ? node.toString() : node.asText("");
        }
        List<String> items = new ArrayList<>();
        node.forEach(item -> items.add(format(item)));
        return String.join(", ", items);
    }
}
