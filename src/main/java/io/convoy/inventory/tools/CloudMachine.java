package io.convoy.inventory.tools;

import io.convoy.inventory.foreign.DocumentNode;
import io.convoy.inventory.foreign.Regions;
import io.convoy.inventory.foreign.ResourceTags;
import io.convoy.inventory.gathering.ClusterKindDetector;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.EnvironmentNames;
import io.convoy.inventory.gathering.FactCollector;
import io.convoy.inventory.gathering.FactRow;
import io.convoy.inventory.model.Quoted;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A virtual machine as its cloud provider describes it, to be imported as a node of Convoy's inventory. Whether it is a
 * Cassandra or Kafka node, and of which cluster, can only be inferred from its name and tags.
 *
 * @param name the machine's own name; if it is empty, the {@code Name} tag is used
 * @param address the private IP address
 * @param type the instance or machine type
 * @param module the Terraform module that created the machine, whose name may indicate the environment
 */
record CloudMachine(
        String provider,
        DocumentNode name,
        DocumentNode address,
        DocumentNode zone,
        DocumentNode type,
        ResourceTags tags,
        String module) {

    /** Matches the numbered suffix that distinguishes the machines of one cluster. */
    private static final String NODE_SUFFIX = "([-_.]*(node|broker|server|host|instance|vm|member)?[-_.]*\\d+)";

    /**
     * Adds a row for each machine. Machines that were created together often share a name, and are then identified by
     * their addresses.
     */
    static void addRows(FactCollector collector, List<CloudMachine> machines) {
        Map<String, Long> countsByName =
                machines.stream().collect(Collectors.groupingBy(CloudMachine::resolveName, Collectors.counting()));
        machines.forEach(
                machine -> machine.addRow(collector, countsByName.getOrDefault(machine.resolveName(), 0L) == 1));
    }

    private String resolveName() {
        return name.text().isEmpty() ? tags.name() : name.text();
    }

    private void addRow(FactCollector collector, boolean hasUniqueName) {
        String machineName = resolveName();
        Optional<String> kind = ClusterKindDetector.findInName(machineName).or(tags::findClusterKind);
        if (kind.isEmpty()) {
            collector
                    .problems()
                    .notes()
                    .addIgnored(
                            address.location(),
                            "machine " + Quoted.of(machineName)
                                    + ": neither its name nor a tag mentions cassandra or kafka");
            return;
        }
        FactRow row = FactRow.fromTool(address.location())
                .with(Column.KIND, kind.get())
                .with(Column.HOST, hasUniqueName || address.text().isEmpty() ? machineName : "")
                .with(Column.ADDRESS, address.location(), address.text())
                .with(Column.NODE_SIZE, type.text().replaceFirst(".*/", ""));
        tags.copyTo(row);
        String zoneName = zone.text().replaceFirst(".*/", "");
        Regions.inferProviderAndRegion(zoneName, row);
        row.with(Column.PROVIDER, provider)
                .with(Column.REGION, Regions.normalizeRegion(zoneName))
                .with(Column.RACK, zoneName);
        collector.guessValue(
                row, Column.CLUSTER, deriveClusterName(machineName, zoneName), "inferred from the machine's name");
        EnvironmentNames.findInName(module)
                .ifPresent(environment -> collector.guessValue(
                        row, Column.ENVIRONMENT, environment, "inferred from the Terraform module's name"));
        collector.add(row);
    }

    /** Derives a cluster name by removing the zone and the node's number from the machine's name. */
    private static String deriveClusterName(String machineName, String zone) {
        String zoneSuffix = zone.matches(".*\\d-?[a-z]") ? "|[-_.]\\d?" + zone.charAt(zone.length() - 1) : "";
        String baseName = (zone.isEmpty() ? machineName : machineName.replace(zone, ""))
                .replaceFirst("(" + NODE_SUFFIX + zoneSuffix + ")+$", "");
        return baseName.replaceAll("([-_.])[-_.]+", "$1").replaceFirst("[-_.]((node|broker|server|host)s?)?$", "");
    }
}
