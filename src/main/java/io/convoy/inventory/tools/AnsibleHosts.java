package io.convoy.inventory.tools;

import io.convoy.base.Refusal;
import io.convoy.inventory.file.Item.Scalar;
import io.convoy.inventory.file.Place;
import io.convoy.inventory.file.Problems;
import io.convoy.inventory.foreign.Regions;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.EnvironmentWords;
import io.convoy.inventory.gathering.FactRow;
import io.convoy.inventory.gathering.Gathering;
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
 */
final class AnsibleHosts {

    /** Ansible's implicit group that contains every host. */
    private static final String ALL = "all";

    private final Gathering gathering;
    private final Problems problems;
    private final Map<String, AnsibleGroup> groups = new LinkedHashMap<>();
    private final Map<String, Host> hosts = new LinkedHashMap<>();

    private record Host(Place place, Set<AnsibleGroup> groups, Map<Column, Scalar> variables) {}

    AnsibleHosts(Gathering gathering) {
        this.gathering = gathering;
        this.problems = gathering.problems();
    }

    AnsibleGroup group(String name) {
        return groups.computeIfAbsent(name, AnsibleGroup::new);
    }

    /** Adds the hosts that a pattern expands to, with their variables, to a group. */
    void add(String pattern, AnsibleGroup group, Place place, Map<String, Scalar> variables) {
        List<String> names = HostRange.of(pattern);
        if (names.size() > HostRange.MOST || hosts.size() > 10 * HostRange.MOST) {
            throw tooMany(place);
        }
        Map<Column, Scalar> known = new EnumMap<>(Column.class);
        variables.forEach((name, value) -> AnsibleGroup.remember(name, value, known));
        for (String name : names) {
            Host host =
                    hosts.computeIfAbsent(name, key -> new Host(place, new HashSet<>(), new EnumMap<>(Column.class)));
            host.groups().add(group);
            known.forEach(host.variables()::putIfAbsent);
        }
    }

    private Refusal tooMany(Place place) {
        return problems.refusal(place, "These are more hosts than one inventory has: correct the range");
    }

    void finish() {
        hosts.forEach(this::add);
    }

    private void add(String name, Host host) {
        List<AnsibleGroup> nearest = new ArrayList<>(host.groups());
        nearest.sort(Comparator.comparingInt(AnsibleGroup::depth).reversed().thenComparing(AnsibleGroup::name));
        Map<Column, Scalar> facts = facts(name, host, nearest);
        Optional<AnsibleGroup> ofNodes =
                nearest.stream().filter(group -> group.kind().isPresent()).findFirst();
        if (ofNodes.isEmpty() && !facts.containsKey(Column.KIND)) {
            String named = nearest.isEmpty() ? ALL : nearest.get(0).name();
            problems.notes()
                    .left(
                            host.place(),
                            "hosts of " + Quoted.of(named) + ": none of their groups is named after cassandra or kafka");
            return;
        }
        FactRow row = FactRow.ofTool(host.place());
        facts.forEach((column, value) -> row.with(column, value.place(), value.text()));
        ofNodes.ifPresent(group -> row.with(Column.KIND, group.kind().orElse("")));
        row.with(Column.HOST, name.replaceFirst(":\\d+$", ""));
        if (name.matches("[0-9.]+")) {
            row.with(Column.ADDRESS, name);
        }
        ofNodes.ifPresent(group -> guess(row, group, nearest));
        Regions.copyFrom(row.text(Column.RACK), row);
        gathering.add(row);
    }

    /**
     * Merges the variables of the host, of its groups and of the group {@code all}, in that order of precedence. At
     * each level, separate variable files override the inventory file.
     */
    private Map<Column, Scalar> facts(String name, Host host, List<AnsibleGroup> nearest) {
        Map<Column, Scalar> facts = new EnumMap<>(Column.class);
        facts.putAll(gathering.remembered(name));
        host.variables().forEach(facts::putIfAbsent);
        for (AnsibleGroup group : nearest) {
            group.names().forEach(each -> gathering.remembered(each).forEach(facts::putIfAbsent));
            group.inherited().forEach(facts::putIfAbsent);
        }
        gathering.remembered(ALL).forEach(facts::putIfAbsent);
        group(ALL).inherited().forEach(facts::putIfAbsent);
        return facts;
    }

    private void guess(FactRow row, AnsibleGroup group, List<AnsibleGroup> all) {
        gathering.guess(row, Column.CLUSTER, group.cluster(), "inferred from a host group's name");
        gathering.guess(row, Column.DATACENTER, group.datacenter(), "inferred from a host group's name");
        List<String> environments = all.stream()
                .flatMap(each -> each.names().stream())
                .flatMap(each -> EnvironmentWords.of(each).or(() -> EnvironmentWords.in(each)).stream())
                .distinct()
                .toList();
        if (environments.size() == 1) {
            gathering.guess(row, Column.ENVIRONMENT, environments.get(0), "inferred from a host group's name");
        }
    }
}
