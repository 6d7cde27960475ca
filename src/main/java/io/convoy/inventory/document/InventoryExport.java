package io.convoy.inventory.document;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.convoy.inventory.file.YamlText;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Fleet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes a fleet as a file that reads back as the same fleet. */
public final class InventoryExport {

    private static final JsonMapper JSON =
            JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

    private static final String CLUSTERS = "clusters";

    private InventoryExport() {}

    /**
     * Writes the fleet as YAML, one cluster at a time, because the YAML library's node tree is many times larger than
     * the text.
     */
    public static String yaml(Fleet fleet) {
        List<Cluster> clusters = fleet.clusters();
        int first = Math.min(1, clusters.size());
        StringBuilder text = new StringBuilder(YamlText.of(tree(fleet.name(), clusters.subList(0, first))));
        for (Cluster cluster : clusters.subList(first, clusters.size())) {
            String alone = YamlText.of(Map.of(CLUSTERS, List.of(ClusterTree.of(cluster))));
            text.append(alone, alone.indexOf('\n') + 1, alone.length());
        }
        return text.toString();
    }

    public static String json(Fleet fleet) {
        try {
            return JSON.writeValueAsString(tree(fleet.name(), fleet.clusters())) + "\n";
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("Texts, numbers, lists and maps can be written as JSON", e);
        }
    }

    private static Map<String, Object> tree(String fleet, List<Cluster> clusters) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("apiVersion", "convoy/v1");
        tree.put("kind", "Inventory");
        tree.put("fleet", fleet);
        tree.put(CLUSTERS, clusters.stream().map(ClusterTree::of).toList());
        return tree;
    }
}
