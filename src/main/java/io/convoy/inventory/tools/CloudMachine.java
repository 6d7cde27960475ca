package io.convoy.inventory.tools;

import io.convoy.inventory.foreign.DocumentNode;
import io.convoy.inventory.foreign.Regions;
import io.convoy.inventory.foreign.ResourceTags;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.EnvironmentNames;
import io.convoy.inventory.gathering.FactCollector;
import io.convoy.inventory.gathering.FactRow;
import io.convoy.inventory.gathering.NameMeaning;
import io.convoy.inventory.gathering.OtherProduct;
import io.convoy.inventory.model.Quoted;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
        String module,
        String state) {

    /** The states of EC2 and Google Cloud in which a machine serves no cluster. */
    private static final Set<String> NOT_RUNNING =
            Set.of("stopping", "stopped", "shutting-down", "terminated", "suspended");

    /** Matches the numbered suffix that distinguishes the machines of one cluster. */
    private static final String NODE_SUFFIX = "([-_.]*(node|broker|server|host|instance|vm|member)?[-_.]*\\d+)";

    /**
     * Adds a row for each machine. Machines that were created together often share a name, and are then identified by
     * their addresses.
     */
    static void addRows(FactCollector collector, List<CloudMachine> machines) {
        Map<String, Long> countsByName = machines.stream()
                .filter(machine -> !NOT_RUNNING.contains(machine.state.toLowerCase(Locale.ROOT)))
                .collect(Collectors.groupingBy(CloudMachine::resolveName, Collectors.counting()));
        machines.forEach(
                machine -> machine.addRow(collector, countsByName.getOrDefault(machine.resolveName(), 0L) == 1));
    }

    private String resolveName() {
        return name.text().isEmpty() ? tags.name() : name.text();
    }

    private void addRow(FactCollector collector, boolean hasUniqueName) {
        String machineName = resolveName();
        NameMeaning meaning = NameMeaning.of(machineName, collector.mapping());
        NameMeaning role = NameMeaning.ofRoles(tags.toNamedValues()
                .findRole()
                .filter(stated -> !collector.mapping().clusters().containsKey(machineName))
                .orElse(""));
        List<String> kinds = Stream.of(
                        role.kinds(),
                        meaning.kinds(),
                        tags.findKindsByTag().values().stream().distinct().toList())
                .filter(named -> !named.isEmpty())
                .findFirst()
                .orElse(List.of());
        Optional<String> reason = findReasonToLeaveOut(meaning, role, kinds);
        if (reason.isPresent()) {
            collector.leaveOut(
                    address.location(),
                    "machine " + Quoted.of(machineName.isEmpty() ? address.text() : machineName) + ": " + reason.get());
            return;
        }
        if (role.kinds().isEmpty() && meaning.kinds().isEmpty()) {
            collector
                    .problems()
                    .notes()
                    .addGuess(
                            address.location(),
                            "machine " + Quoted.of(machineName) + " is a node of " + kinds.get(0) + ": only its tag "
                                    + Quoted.of(tags.findKindsByTag()
                                            .keySet()
                                            .iterator()
                                            .next()) + " says so");
        }
        addNode(collector, kinds.get(0), meaning.isController() || role.isController(), hasUniqueName);
    }

    private Optional<String> findReasonToLeaveOut(NameMeaning meaning, NameMeaning role, List<String> kinds) {
        if (kinds.isEmpty()) {
            return Optional.of(OtherProduct.findIn(resolveName())
                    .map(product -> "it " + product.describe())
                    .or(() -> meaning.kinds().isEmpty()
                                    && tags.entries().values().stream().anyMatch(tag -> !NameMeaning.of(tag.text())
                                            .kinds()
                                            .isEmpty())
                            ? Optional.of("its tags name an auxiliary service of cassandra or kafka")
                            : Optional.empty())
                    .orElse("neither its name nor a tag mentions cassandra or kafka"));
        }
        boolean isController = meaning.isController() || role.isController();
        return meaning.exclusion()
                .map(reason -> "it " + reason)
                .or(() -> role.exclusion().map(reason -> "its role " + reason))
                .or(() -> tags.toNamedValues().findOtherProduct().map(product -> "its software " + product.describe()))
                .or(() -> kinds.size() > 1
                        ? Optional.of("its name or tags mention both cassandra and kafka")
                        : Optional.empty())
                .or(() -> isController && !kinds.contains("kafka")
                        ? Optional.of("it is named like a controller")
                        : Optional.empty())
                .or(() -> NOT_RUNNING.contains(state.toLowerCase(Locale.ROOT))
                        ? Optional.of("it is " + state.toLowerCase(Locale.ROOT))
                        : Optional.empty())
                .or(() -> resolveName().isEmpty() && address.text().isEmpty()
                        ? Optional.of("it has neither a name nor an address")
                        : Optional.empty());
    }

    private void addNode(FactCollector collector, String kind, boolean isController, boolean hasUniqueName) {
        String machineName = resolveName();
        FactRow row = FactRow.fromTool(address.location())
                .with(Column.KIND, kind)
                .with(Column.HOST, hasUniqueName || address.text().isEmpty() ? machineName : "")
                .with(Column.ADDRESS, address.location(), address.text())
                .with(Column.NODE_SIZE, type.text().replaceFirst(".*/", ""));
        tags.copyTo(isController ? row.asController() : row);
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
