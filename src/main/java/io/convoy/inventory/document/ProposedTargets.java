package io.convoy.inventory.document;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.convoy.common.base.ByteSize;
import io.convoy.common.base.Json;
import io.convoy.inventory.importer.binding.InventoryReader;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.inventory.model.SimulatedClusters;
import io.convoy.inventory.model.ValueSyntax;
import io.convoy.inventory.targets.NewDatacenters;
import io.convoy.inventory.targets.TargetDoubts;
import io.convoy.inventory.targets.TargetField;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Adds proposed migration targets to the clusters of an inventory file that have none. The operator corrects the file
 * before importing it. A proposed target replaces each datacenter with one that has the same number of
 * racks and nodes, unless the cluster's target columns say otherwise.
 *
 * @param destination where the clusters without a target are migrated to
 * @param strategy the migration method of the proposed targets; empty to use the default for Cassandra or Kafka. The
 *     value {@code pretend} is special: it applies to every cluster in the file and removes the clusters' node
 *     addresses and credentials, so that their migrations are only simulated.
 */
public record ProposedTargets(Optional<Destination> destination, String strategy) {

    /** A cloud provider and one of its regions. */
    public record Destination(String provider, String region) {}

    private static final ByteSize MAX_INVENTORY_SIZE = ByteSize.parse("256MiB");

    private static final YAMLMapper YAML = YAMLMapper.builder()
            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
            .disable(YAMLGenerator.Feature.SPLIT_LINES)
            .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
            .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
            .enable(YAMLGenerator.Feature.INDENT_ARRAYS_WITH_INDICATOR)
            .build();

    /**
     * Parses the operator's choice of destination and strategy.
     *
     * @param destination a provider and region such as {@code gcp/us-east1}, or an empty string
     * @throws IllegalArgumentException if the destination is malformed, or if it is empty although a strategy other
     *     than {@code pretend} is given
     */
    public static ProposedTargets parse(String destination, String strategy) {
        if (destination.isEmpty()) {
            if (!strategy.isEmpty() && !strategy.equals(SimulatedClusters.STRATEGY)) {
                throw new IllegalArgumentException("The strategy " + strategy
                        + " applies only to proposed targets: name their provider and region, too");
            }
            return new ProposedTargets(Optional.empty(), strategy);
        }
        String[] parts = destination.split("/", -1);
        if (parts.length != 2 || parts[0].isBlank() || parts[1].isBlank()) {
            throw new IllegalArgumentException(
                    "'" + destination + "' is not a place: write its provider and region, as in gcp/us-east1");
        }
        return new ProposedTargets(Optional.of(new Destination(parts[0], parts[1])), strategy);
    }

    public boolean isRehearsal() {
        return strategy.equals(SimulatedClusters.STRATEGY);
    }

    /**
     * Returns the inventory's YAML with a proposed migration target added to each cluster that has none.
     *
     * @throws IllegalArgumentException if a cluster already has a target whose strategy is not the requested one
     */
    public String addToInventory(String inventory) {
        String completed =
                destination.map(place -> addMissingTargets(inventory, place)).orElse(inventory);
        return isRehearsal() ? simulateAll(completed) : completed;
    }

    private String addMissingTargets(String inventory, Destination place) {
        JsonNode root = Json.read(YAML, inventory, JsonNode.class, "The inventory");
        Iterator<Cluster> clusters = readFleet(inventory).clusters().iterator();
        for (JsonNode cluster : root.path("clusters")) {
            Cluster bound = clusters.next();
            if (cluster.has("target")) {
                requireSameStrategy(cluster);
            } else {
                addTarget((ObjectNode) cluster, bound, place);
            }
        }
        return Json.write(YAML, root);
    }

    private void requireSameStrategy(JsonNode cluster) {
        if (!strategy.isEmpty()
                && !isRehearsal()
                && !cluster.path("target").path("strategy").asText().equals(strategy)) {
            throw new IllegalArgumentException(
                    "Cluster '" + cluster.path("name").asText()
                            + "' already has a target with another strategy than " + strategy
                            + ": name no strategy, or change that target in the file");
        }
    }

    private static Fleet readFleet(String inventory) {
        return new InventoryReader(MAX_INVENTORY_SIZE)
                .readFleet(inventory.getBytes(StandardCharsets.UTF_8), ImportFormat.YAML, Fleet.DEFAULT_NAME);
    }

    private static String simulateAll(String inventory) {
        Fleet fleet = readFleet(inventory);
        return InventoryExport.toYaml(new Fleet(
                fleet.name(),
                fleet.clusters().stream()
                        .map(cluster -> cluster.target().isPresent()
                                ? SimulatedClusters.simulate(cluster)
                                : SimulatedClusters.withLikeForLikeTarget(cluster))
                        .toList()));
    }

    private void addTarget(ObjectNode entry, Cluster cluster, Destination place) {
        if (!TargetDoubts.list(
                        cluster,
                        source -> TargetField.PROVIDER.parse(place.provider()),
                        (provider, region) -> region.equalsIgnoreCase(place.region()))
                .isEmpty()) {
            return;
        }
        NewDatacenters builder = new NewDatacenters(cluster);
        List<TargetDatacenter> datacenters = new ArrayList<>();
        for (Datacenter source : cluster.datacenters()) {
            Map<TargetField, String> values = TargetField.readDatacenterValues(cluster.labels(), source);
            values.putIfAbsent(TargetField.PROVIDER, TargetField.PROVIDER.parse(place.provider()));
            values.putIfAbsent(TargetField.REGION, ValueSyntax.toLowerCaseIdentifier(place.region()));
            if (!TargetField.STAY.equals(values.get(TargetField.REGION))) {
                datacenters.add(
                        new TargetDatacenter(builder.createSuccessor(source, values), Optional.of(source.name())));
            }
        }
        if (!datacenters.isEmpty()) {
            MigrationTarget target = new MigrationTarget(
                    strategy.isEmpty() ? cluster.kind().defaultStrategy() : strategy, datacenters, Optional.empty());
            entry.set(
                    "target",
                    ClusterTrees.toStatedTree(
                                    cluster.withSections(cluster.profile(), cluster.datacenters(), Optional.of(target)))
                            .get("target"));
            TargetField.readClusterValues(cluster.labels()).forEach(entry.withObjectProperty("target")::put);
        }
    }
}
