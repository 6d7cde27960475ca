package io.convoy.inventory.tools;

import io.convoy.base.Refusal;
import io.convoy.inventory.file.ProblemCollector;
import io.convoy.inventory.file.SourceItem.Scalar;
import io.convoy.inventory.file.SourceLocation;
import io.convoy.inventory.foreign.Regions;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.EnvironmentNames;
import io.convoy.inventory.gathering.FactCollector;
import io.convoy.inventory.gathering.FactRow;
import io.convoy.inventory.model.Quoted;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The hosts, groups and variables of an Ansible inventory, independent of its file format. A host inherits the
 * variables of all its groups and their ancestors.
 *
 * <p>The format readers fill this model, and {@code addAllRows} then converts it for the import into Convoy's
 * inventory. A {@code FactRow} holds the imported values of one node, keyed by inventory property ({@code Column}).
 */
final class AnsibleHosts {

    /** Ansible's implicit group that contains every host. */
    private static final String ALL_GROUP = "all";

    private final FactCollector collector;
    private final ProblemCollector problems;
    private final Map<String, AnsibleGroup> groups = new LinkedHashMap<>();
    private final Map<String, Host> hosts = new LinkedHashMap<>();

    private record Host(SourceLocation location, Set<AnsibleGroup> groups, Map<Column, Scalar> variables) {}

    AnsibleHosts(FactCollector collector) {
        this.collector = collector;
        this.problems = collector.problems();
    }

    AnsibleGroup getOrCreateGroup(String name) {
        return groups.computeIfAbsent(name, AnsibleGroup::new);
    }

    /** Adds the hosts that a pattern expands to, with their variables, to a group. */
    void addHosts(String pattern, AnsibleGroup group, SourceLocation location, Map<String, Scalar> variables) {
        List<String> names = HostRange.expandPattern(pattern);
        if (names.size() > HostRange.MAX_HOSTS || hosts.size() > 10 * HostRange.MAX_HOSTS) {
            throw tooManyHosts(location);
        }
        Map<Column, Scalar> recognisedVariables = new EnumMap<>(Column.class);
        variables.forEach((name, value) -> AnsibleGroup.putIfRecognised(name, value, recognisedVariables));
        for (String name : names) {
            Host host = hosts.computeIfAbsent(
                    name, key -> new Host(location, new HashSet<>(), new EnumMap<>(Column.class)));
            host.groups().add(group);
            recognisedVariables.forEach(host.variables()::putIfAbsent);
        }
    }

    private Refusal tooManyHosts(SourceLocation location) {
        return problems.addAndReject(location, "These are more hosts than one inventory has: correct the range");
    }

    void addAllRows() {
        hosts.forEach(this::addRow);
    }

    /**
     * Adds the import row of one host. Its cluster is guessed from the most deeply nested group that, itself or through
     * an ancestor, is named after Cassandra or Kafka. A host with neither such a group nor a variable that names the
     * kind of cluster is reported as ignored.
     */
    private void addRow(String name, Host host) {
        List<AnsibleGroup> groupsDeepestFirst = new ArrayList<>(host.groups());
        groupsDeepestFirst.sort(
                Comparator.comparingInt(AnsibleGroup::computeDepth).reversed().thenComparing(AnsibleGroup::name));
        Map<Column, Scalar> facts = resolveVariables(name, host, groupsDeepestFirst);
        Optional<AnsibleGroup> clusterGroup = groupsDeepestFirst.stream()
                .filter(group -> group.resolveKind().isPresent())
                .findFirst();
        if (clusterGroup.isEmpty() && !facts.containsKey(Column.KIND)) {
            String groupName = groupsDeepestFirst.isEmpty()
                    ? ALL_GROUP
                    : groupsDeepestFirst.get(0).name();
            problems.notes()
                    .addIgnored(
                            host.location(),
                            "hosts of " + Quoted.of(groupName)
                                    + ": none of their groups is named after cassandra or kafka");
            return;
        }
        FactRow row = FactRow.fromTool(host.location());
        facts.forEach((column, value) -> row.with(column, value.place(), value.text()));
        clusterGroup.ifPresent(
                group -> row.with(Column.KIND, group.resolveKind().orElse("")));
        row.with(Column.HOST, name.replaceFirst(":\\d+$", ""));
        if (name.matches("[0-9.]+")) {
            row.with(Column.ADDRESS, name);
        }
        clusterGroup.ifPresent(group -> guessFromGroups(row, group, groupsDeepestFirst));
        Regions.inferProviderAndRegion(row.getText(Column.RACK), row);
        collector.add(row);
    }

    /**
     * Merges the variables of the host, of its groups and of the group {@code all}, in that order of precedence. At
     * each level, separate variable files override the inventory file.
     */
    private Map<Column, Scalar> resolveVariables(String name, Host host, List<AnsibleGroup> groupsDeepestFirst) {
        Map<Column, Scalar> facts = new EnumMap<>(Column.class);
        facts.putAll(collector.getVariables(name));
        host.variables().forEach(facts::putIfAbsent);
        for (AnsibleGroup group : groupsDeepestFirst) {
            group.listOwnAndAncestorNames()
                    .forEach(groupName -> collector.getVariables(groupName).forEach(facts::putIfAbsent));
            group.resolveVariables().forEach(facts::putIfAbsent);
        }
        collector.getVariables(ALL_GROUP).forEach(facts::putIfAbsent);
        getOrCreateGroup(ALL_GROUP).resolveVariables().forEach(facts::putIfAbsent);
        return facts;
    }

    private void guessFromGroups(FactRow row, AnsibleGroup group, List<AnsibleGroup> hostGroups) {
        collector.guessValue(row, Column.CLUSTER, group.guessClusterName(), "inferred from a host group's name");
        collector.guessValue(row, Column.DATACENTER, group.guessDatacenterName(), "inferred from a host group's name");
        List<String> environments = hostGroups.stream()
                .flatMap(entry -> entry.listOwnAndAncestorNames().stream())
                .flatMap(entry ->
                        EnvironmentNames.findBySynonym(entry).or(() -> EnvironmentNames.findInName(entry)).stream())
                .distinct()
                .toList();
        if (environments.size() == 1) {
            collector.guessValue(row, Column.ENVIRONMENT, environments.get(0), "inferred from a host group's name");
        }
    }
}
