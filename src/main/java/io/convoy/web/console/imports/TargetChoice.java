package io.convoy.web.console.imports;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.convoy.common.base.Json;
import io.convoy.common.base.Refusal;
import io.convoy.inventory.document.InventoryExport;
import io.convoy.inventory.document.ProposedTargets;
import io.convoy.inventory.importer.binding.ImportSources;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.model.SimulatedClusters;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The migration target that the user chose in the import form. A rehearsal is a simulated migration, which touches no
 * real cluster.
 *
 * @param move {@code real}, {@code rehearsal}, or anything else to take the targets from the file
 * @param kafkaStrategy the strategy of Kafka clusters in a real migration; empty to let Convoy choose
 */
record TargetChoice(String move, String provider, String region, String kafkaStrategy) {

    private static final String PRETEND = SimulatedClusters.STRATEGY;
    private static final YAMLMapper YAML = new YAMLMapper();

    boolean changesTargets() {
        return isRehearsal() || move.equals("real");
    }

    private boolean isRehearsal() {
        return move.equals("rehearsal");
    }

    /**
     * Returns the fleet as an inventory file with the chosen targets. Choosing a rehearsal affects every cluster.
     * Choosing a real migration affects only the clusters that have no target or a rehearsal target.
     */
    ImportSources applyTo(Fleet fleet) {
        String destination = isRehearsal() && provider.isEmpty() && region.isEmpty() ? "" : provider + "/" + region;
        if (!destination.isEmpty() && (provider.isEmpty() || region.isEmpty())) {
            throw Refusal.invalid("Enter the provider and the region to which the clusters move", List.of());
        }
        try {
            JsonNode inventory = Json.MAPPER.readTree(InventoryExport.toJson(fleet));
            List<Integer> retargeted = isRehearsal() ? List.of() : removeRehearsalTargets(inventory.path("clusters"));
            JsonNode result = YAML.readTree(ProposedTargets.parse(destination, isRehearsal() ? PRETEND : "")
                    .addToInventory(inventory.toString()));
            retargeted.stream()
                    .map(result.path("clusters")::get)
                    .filter(cluster -> !kafkaStrategy.isEmpty()
                            && cluster.has("target")
                            && cluster.path("kind").asText().equals("kafka"))
                    .forEach(cluster -> cluster.withObjectProperty("target").put("strategy", kafkaStrategy));
            return ImportSources.of(result.toString().getBytes(StandardCharsets.UTF_8), ImportFormat.JSON);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("The exported inventory cannot be read", e);
        } catch (IllegalArgumentException e) {
            throw Refusal.invalid(String.valueOf(e.getMessage()), List.of());
        }
    }

    /** Removes the rehearsal targets in place, and returns the indexes of all clusters that then have no target. */
    private static List<Integer> removeRehearsalTargets(JsonNode clusters) {
        for (JsonNode cluster : clusters) {
            if (cluster.at("/target/strategy").asText().equals(PRETEND)) {
                ((ObjectNode) cluster).remove("target");
            }
        }
        return IntStream.range(0, clusters.size())
                .filter(index -> !clusters.get(index).has("target"))
                .boxed()
                .toList();
    }
}
