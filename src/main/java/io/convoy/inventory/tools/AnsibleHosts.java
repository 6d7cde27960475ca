package io.convoy.inventory.tools;

import io.convoy.inventory.file.SourceItem.Scalar;
import io.convoy.inventory.file.SourceLocation;
import io.convoy.inventory.foreign.NamedValues;
import io.convoy.inventory.foreign.Regions;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.EnvironmentNames;
import io.convoy.inventory.gathering.FactCollector;
import io.convoy.inventory.gathering.FactRow;
import io.convoy.inventory.gathering.NameMeaning;
import io.convoy.inventory.gathering.OtherProduct;
import io.convoy.inventory.model.Quoted;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The hosts, groups and variables of an Ansible inventory, independent of its file format. The format readers fill this
 * model, and {@link #addAllRows} converts it for the import.
 */
final class AnsibleHosts {

    /** The variables with the address at which Ansible logs in. It counts only if no other variable gives an address. */
    static final List<String> SSH_ADDRESS_VARIABLES = List.of("ansible_host", "ansible_ssh_host");

    /** Ansible's implicit group that contains every host. */
    private static final String ALL_GROUP = "all";

    /** The inventory properties that are not taken from an Ansible variable, even if its name matches. */
    private static final Set<Column> EXCLUDED_COLUMNS =
            Set.of(Column.NODES, Column.HOST, Column.LOAD, Column.DATA_SIZE, Column.CONTACT_POINTS, Column.METADATA);

    private static final Set<Column> PLACE_COLUMNS = EnumSet.of(
            Column.DATACENTER, Column.RACK, Column.REGION, Column.PROVIDER, Column.ENVIRONMENT, Column.NODE_SIZE);

    private final FactCollector collector;
    private final Map<String, String> joinedNames = new HashMap<>();
    private final Map<String, AnsibleGroup> groups = new LinkedHashMap<>();
    private final Map<String, Host> hosts = new LinkedHashMap<>();
    private final Map<String, List<Host>> leftOutByReason = new LinkedHashMap<>();

    private record Host(String name, SourceLocation location, Set<AnsibleGroup> groups, Map<String, Scalar> variables) {

        List<AnsibleGroup> listGroupsDeepestFirst() {
            return groups.stream()
                    .sorted(Comparator.comparingInt(AnsibleGroup::computeDepth)
                            .reversed()
                            .thenComparing(AnsibleGroup::name))
                    .toList();
        }
    }

    AnsibleHosts(FactCollector collector) {
        this.collector = collector;
    }

    AnsibleGroup getOrCreateGroup(String name) {
        return groups.computeIfAbsent(name, AnsibleGroup::new);
    }

    /** Adds the hosts that a pattern expands to, with their variables, to a group. */
    void addHosts(String pattern, AnsibleGroup group, SourceLocation location, Map<String, Scalar> variables) {
        List<String> names = HostRange.expandPattern(pattern);
        if (names.size() > HostRange.MAX_HOSTS || hosts.size() > 10 * HostRange.MAX_HOSTS) {
            throw collector
                    .problems()
                    .addAndReject(location, "These are more hosts than one inventory has: correct the range");
        }
        if (names.isEmpty()) {
            collector.problems().add(location, "The range " + Quoted.of(pattern) + " ends before it begins");
        }
        for (String name : names) {
            Host host = hosts.computeIfAbsent(
                    name, key -> new Host(name, location, new HashSet<>(), new LinkedHashMap<>()));
            host.groups().add(group);
            variables.forEach((variable, value) -> AnsibleGroup.putIfRecognised(variable, value, host.variables()));
        }
    }

    void addAllRows() {
        hosts.values().forEach(this::addRows);
        leftOutByReason.forEach((reason, leftOut) -> collector.leaveOut(
                leftOut.get(0).location(),
                reason + " (" + leftOut.stream().map(Host::name).collect(Collectors.joining(", ")) + ")"));
    }

    /** Adds one row for each product that the host's groups, or else its variables, say that it runs. */
    private void addRows(Host host) {
        Set<String> kinds = new TreeSet<>();
        host.groups().forEach(group -> findKind(group).ifPresent(kinds::add));
        if (kinds.isEmpty()
                && host.groups().stream()
                        .allMatch(group -> meaningOf(group).exclusion().isEmpty())) {
            resolveVariables(host, "").findKind().ifPresent(kinds::add);
        }
        if (kinds.isEmpty()) {
            leaveOut(host, explainMissingKind(host));
        }
        kinds.forEach(kind -> addRow(host, kind));
    }

    private Optional<String> findKind(AnsibleGroup group) {
        NameMeaning meaning = meaningOf(group);
        boolean isKafkaController = meaning.isController()
                && meaning.exclusion().isEmpty()
                && meaning.kinds().equals(List.of("kafka"));
        return isKafkaController ? Optional.of("kafka") : meaning.findNodeKind();
    }

    private NameMeaning meaningOf(AnsibleGroup group) {
        return group.resolveMeaning(collector.mapping());
    }

    private String explainMissingKind(Host host) {
        List<AnsibleGroup> hostGroups = host.listGroupsDeepestFirst();
        AnsibleGroup group = hostGroups.stream()
                .filter(candidate -> candidate.listLineage().stream()
                                .anyMatch(member ->
                                        !NameMeaning.of(member.name()).kinds().isEmpty())
                        || OtherProduct.findIn(candidate.name()).isPresent())
                .findFirst()
                .orElse(null);
        if (group == null) {
            return "hosts of " + Quoted.of(hostGroups.get(0).name())
                    + ": none of their groups is named after cassandra or kafka";
        }
        NameMeaning meaning = meaningOf(group);
        String reason = meaning.exclusion()
                .map(exclusion -> exclusion
                        + (OtherProduct.findIn(group.name()).isPresent()
                                ? ""
                                : "; if they are nodes, list the group under 'clusters' in a mapping"))
                .orElse(
                        meaning.isController()
                                ? "is named like a controller"
                                : "is named after both cassandra and kafka");
        return "hosts of " + Quoted.of(group.name()) + ": the group " + reason;
    }

    private void leaveOut(Host host, String reason) {
        leftOutByReason.computeIfAbsent(reason, key -> new ArrayList<>()).add(host);
    }

    private void addRow(Host host, String kind) {
        NamedValues variables = resolveVariables(host, kind);
        Optional<NameMeaning> role = variables.findRole().map(NameMeaning::ofRoles);
        Optional<String> exclusion = role.flatMap(NameMeaning::exclusion)
                .map(reason -> "hosts whose role " + reason)
                .or(() -> variables
                        .findOtherProduct()
                        .filter(product -> kind.equals("cassandra"))
                        .map(product -> "hosts whose software " + product.describe()));
        if (exclusion.isPresent()) {
            leaveOut(host, exclusion.get());
            return;
        }
        List<AnsibleGroup> ownGroups = host.listGroupsDeepestFirst().stream()
                .filter(group -> findKind(group).equals(Optional.of(kind)))
                .toList();
        FactRow row = FactRow.fromTool(host.location())
                .with(Column.KIND, kind)
                .with(Column.HOST, host.name().replaceFirst(":\\d+$", ""));
        boolean isOnlyController = isOnlyController(ownGroups);
        if (kind.equals("kafka")
                && (isOnlyController || role.filter(NameMeaning::isController).isPresent())) {
            row.asController();
        }
        NameMeaning.of(host.name().replaceFirst("\\..*", "")).exclusion().ifPresent(reason -> collector
                .problems()
                .notes()
                .addQuestion(
                        host.location(),
                        "Host " + Quoted.of(host.name()) + " " + reason + ", but its group makes it a node of " + kind
                                + ": remove it from that group if it is none"));
        variables.copyTo(row, EXCLUDED_COLUMNS);
        SSH_ADDRESS_VARIABLES.stream()
                .map(variables.values()::get)
                .filter(Objects::nonNull)
                .forEach(address -> row.with(Column.ADDRESS, address.place(), address.text()));
        row.with(Column.ADDRESS, host.name().matches("[0-9.]+") ? host.name() : "");
        ownGroups.stream()
                .min(Comparator.comparing(group -> meaningOf(group).isController() != isOnlyController))
                .ifPresent(group -> guessFromGroups(row, group, host));
        Regions.inferProviderAndRegion(row.getText(Column.RACK), row);
        collector.add(row);
    }

    /** Returns whether the host is in a group of controllers and, apart from that group's ancestors, in no group of brokers. */
    private boolean isOnlyController(List<AnsibleGroup> kafkaGroups) {
        List<AnsibleGroup> controllerGroups = kafkaGroups.stream()
                .filter(group -> meaningOf(group).isController())
                .toList();
        return !controllerGroups.isEmpty()
                && controllerGroups.stream()
                        .flatMap(group -> group.listLineage().stream())
                        .collect(Collectors.toSet())
                        .containsAll(kafkaGroups);
    }

    /**
     * Merges the variables of the host, of its groups and of the group {@code all}, in that order of precedence. At each
     * level, separate variable files override the inventory file. Groups of another product only say where the host is.
     */
    private NamedValues resolveVariables(Host host, String kind) {
        Map<String, Scalar> values = new LinkedHashMap<>(collector.getVariables(host.name()));
        host.variables().forEach(values::putIfAbsent);
        for (AnsibleGroup group : host.listGroupsDeepestFirst()) {
            boolean isForeign = meaningOf(group).exclusion().isPresent()
                    || !findKind(group).orElse(kind).equals(kind);
            group.listLineage().stream()
                    .filter(member -> !member.name().equals(ALL_GROUP))
                    .forEach(member -> addVariables(member, isForeign, values));
        }
        addVariables(getOrCreateGroup(ALL_GROUP), false, values);
        return new NamedValues(values);
    }

    private void addVariables(AnsibleGroup group, boolean isForeign, Map<String, Scalar> values) {
        Stream.of(collector.getVariables(group.name()), group.variables())
                .flatMap(variables -> variables.entrySet().stream())
                .filter(variable -> !isForeign
                        || Column.findByVariableName(variable.getKey())
                                .filter(PLACE_COLUMNS::contains)
                                .isPresent())
                .forEach(variable -> values.putIfAbsent(variable.getKey(), variable.getValue()));
    }

    private void guessFromGroups(FactRow row, AnsibleGroup group, Host host) {
        collector.guessValue(
                row,
                Column.CLUSTER,
                joinedNames.computeIfAbsent(group.guessClusterName(collector.mapping()), this::joinSeeds),
                "inferred from a host group's name");
        collector.guessValue(row, Column.DATACENTER, group.guessDatacenterName(), "inferred from a host group's name");
        List<String> environments = host.groups().stream()
                .flatMap(member -> member.listLineage().stream())
                .map(AnsibleGroup::name)
                .flatMap(name ->
                        EnvironmentNames.findBySynonym(name).or(() -> EnvironmentNames.findInName(name)).stream())
                .distinct()
                .toList();
        if (environments.size() == 1) {
            collector.guessValue(row, Column.ENVIRONMENT, environments.get(0), "inferred from a host group's name");
        }
    }

    /** Returns {@code orders} for the group {@code orders_nodes} if {@code orders_seeds} has the rest of its ring. */
    private String joinSeeds(String cluster) {
        String stem = cluster.replaceFirst("[_-](node|server)s?$", "");
        List<AnsibleGroup> seedGroups = Stream.of("_seed", "_seeds", "-seed", "-seeds", "_seed_nodes")
                .map(suffix -> groups.get(stem + suffix))
                .filter(Objects::nonNull)
                .toList();
        boolean hasSeparateSeeds = !stem.equals(cluster)
                && !seedGroups.isEmpty()
                && hosts.values().stream()
                        .anyMatch(host -> !Collections.disjoint(host.groups(), seedGroups)
                                && !host.groups().contains(groups.get(cluster)));
        return hasSeparateSeeds ? stem : cluster;
    }
}
