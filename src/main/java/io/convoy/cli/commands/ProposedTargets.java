package io.convoy.cli.commands;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.StreamSupport;

/**
 * Adds a proposed migration target to every cluster of an inventory file that has none. The target replaces the
 * cluster's first datacenter with one that has the same number of racks and nodes. The operator corrects the file
 * before importing it.
 *
 * @param provider the cloud provider to which the clusters are migrated
 * @param strategy the migration strategy; empty for the default for Cassandra or Kafka
 */
record ProposedTargets(String provider, String region, String strategy) {

    private static final YAMLMapper YAML = YAMLMapper.builder()
            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
            .disable(YAMLGenerator.Feature.SPLIT_LINES)
            .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
            .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
            .enable(YAMLGenerator.Feature.INDENT_ARRAYS_WITH_INDICATOR)
            .build();

    /** Parses a destination such as {@code gcp/us-east1}. */
    static ProposedTargets parse(String destination, String strategy) {
        String[] parts = destination.split("/", -1);
        if (parts.length != 2 || parts[0].isBlank() || parts[1].isBlank()) {
            throw new IllegalArgumentException(
                    "'" + destination + "' is not a place: write its provider and region, as in gcp/us-east1");
        }
        return new ProposedTargets(parts[0], parts[1], strategy);
    }

    String addToInventory(String inventory) {
        try {
            JsonNode root = YAML.readTree(inventory);
            StreamSupport.stream(root.path("clusters").spliterator(), false)
                    .filter(cluster -> !cluster.has("target"))
                    .forEach(cluster -> addTarget((ObjectNode) cluster));
            return YAML.writeValueAsString(root);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("The inventory that the server wrote cannot be read", e);
        }
    }

    private void addTarget(ObjectNode cluster) {
        JsonNode sourceDatacenter = cluster.path("datacenters").path(0);
        ObjectNode target = cluster.putObject("target");
        if (!strategy.isEmpty()) {
            target.put("strategy", strategy);
        } else if (cluster.path("kind").asText().equals("cassandra")) {
            target.put("strategy", "cassandra-add-datacenter");
        }
        ObjectNode datacenter = target.putArray("datacenters")
                .addObject()
                .put("name", provider + "-" + region)
                .put("replaces", sourceDatacenter.path("name").asText())
                .put("provider", provider)
                .put("region", region);
        ArrayNode racks = datacenter.putArray("racks");
        countNodesPerRack(sourceDatacenter).values().forEach(nodeCount -> racks.addObject()
                .put("name", "rack" + racks.size())
                .put("nodes", nodeCount));
    }

    private static Map<String, Integer> countNodesPerRack(JsonNode datacenter) {
        Map<String, Integer> nodeCounts = new LinkedHashMap<>();
        datacenter
                .path("racks")
                .forEach(rack -> nodeCounts.merge(
                        rack.path("name").asText(), rack.path("nodes").asInt(), Integer::sum));
        datacenter
                .path("nodes")
                .forEach(node -> nodeCounts.merge(node.path("rack").asText(), 1, Integer::sum));
        return nodeCounts;
    }
}
