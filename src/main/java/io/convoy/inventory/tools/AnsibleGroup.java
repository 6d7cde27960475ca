package io.convoy.inventory.tools;

import io.convoy.inventory.file.Item.Scalar;
import io.convoy.inventory.foreign.ConfluentVersions;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.Kinds;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An Ansible host group with its parent groups. Inherited values are computed once and cached. */
final class AnsibleGroup {

    private static final Set<Column> NO_VARIABLES =
            Set.of(Column.NODES, Column.HOST, Column.LOAD, Column.DATA_SIZE, Column.CONTACT_POINTS, Column.METADATA);

    private static final Pattern PART = Pattern.compile(
            "(?i)[_-]?((non|not|other)?[_-]?seeds?(_?nodes?)?|(dc|datacenter|data_center)[_-]?\\d+|rack[_-]?\\w{1,2}|az[_-]?\\w)$");

    private static final Pattern DATACENTER = Pattern.compile("(?i)(?:^|[_-])((?:dc|datacenter)[_-]?\\d+)$");

    /** The maximum number of ancestor levels that are followed, which also ends cycles. */
    private static final int DEEPEST = 50;

    private final String name;
    private final Set<AnsibleGroup> parents = new LinkedHashSet<>();
    private final Map<Column, Scalar> variables = new EnumMap<>(Column.class);
    private Optional<Map<Column, Scalar>> inherited = Optional.empty();
    private Optional<String> kind = Optional.empty();
    private boolean isKindKnown;
    private int depth = -1;

    AnsibleGroup(String name) {
        this.name = name;
    }

    String name() {
        return name;
    }

    void childOf(AnsibleGroup parent) {
        parents.add(parent);
    }

    void variable(String variable, Scalar value) {
        remember(variable, value, variables);
    }

    /**
     * Stores a variable if it corresponds to an inventory column, as {@code kafka_version} and {@code rack} do. Jinja
     * expressions are skipped, because their values are not known yet.
     */
    static void remember(String variable, Scalar value, Map<Column, Scalar> to) {
        if (value.text().contains("{{")) {
            return;
        }
        if (variable.equals("ansible_host") || variable.equals("ansible_ssh_host")) {
            to.put(Column.ADDRESS, value);
            return;
        }
        if (variable.startsWith("confluent_") && variable.endsWith("version")) {
            to.putIfAbsent(Column.VERSION, new Scalar(value.place(), ConfluentVersions.kafka(value.text())));
            return;
        }
        Column.near(variable)
                .filter(column -> !NO_VARIABLES.contains(column))
                .filter(column ->
                        column != Column.KIND || Kinds.in(value.text()).isPresent())
                .ifPresent(column -> to.putIfAbsent(column, value));
    }

    /** Returns the group's own variables merged with those of its ancestors. */
    Map<Column, Scalar> inherited() {
        return inherited(0);
    }

    private Map<Column, Scalar> inherited(int level) {
        if (inherited.isEmpty()) {
            Map<Column, Scalar> all = new EnumMap<>(Column.class);
            all.putAll(variables);
            inherited = Optional.of(all);
            above(level).forEach(parent -> parent.inherited(level + 1).forEach(all::putIfAbsent));
        }
        return inherited.get();
    }

    /**
     * Returns whether the hosts run Cassandra or Kafka, judging by the name of this group or an ancestor; empty if no
     * name tells.
     */
    Optional<String> kind() {
        return kind(0);
    }

    private Optional<String> kind(int level) {
        if (!isKindKnown) {
            // Set the flag before asking the parents, because a cycle may lead back to this group.
            isKindKnown = true;
            kind = Kinds.isOther(name) ? Optional.empty() : Kinds.in(name).or(() -> kindAbove(level));
        }
        return kind;
    }

    private Optional<String> kindAbove(int level) {
        return above(level).stream()
                .flatMap(parent -> parent.kind(level + 1).stream())
                .findFirst();
    }

    /**
     * Derives a cluster name from the group's name, for use if no variable gives one. Suffixes for seeds, datacenters
     * and racks are removed, because such a group is only part of a cluster.
     */
    String cluster() {
        return cluster(0);
    }

    private String cluster(int level) {
        String whole = PART.matcher(name).replaceFirst("");
        return whole.isEmpty()
                ? above(level).stream()
                        .filter(parent -> parent.kind(level + 1).isPresent())
                        .findFirst()
                        .map(parent -> parent.cluster(level + 1))
                        .orElse(name)
                : whole;
    }

    /**
     * Returns the datacenter at the end of the group's name, as in {@code orders_dc1}; an empty string if there is
     * none.
     */
    String datacenter() {
        Matcher part = DATACENTER.matcher(name);
        return part.find() ? part.group(1) : "";
    }

    /** Returns the names of this group and its ancestors. */
    Set<String> names() {
        Set<String> names = new LinkedHashSet<>();
        collect(names);
        return names;
    }

    private void collect(Set<String> names) {
        if (names.add(name) && names.size() < DEEPEST) {
            parents.forEach(parent -> parent.collect(names));
        }
    }

    /** Returns the length of the longest chain of ancestors above this group. */
    int depth() {
        return depth(0);
    }

    private int depth(int level) {
        if (depth < 0) {
            depth = 0;
            depth = 1
                    + above(level).stream()
                            .mapToInt(parent -> parent.depth(level + 1))
                            .max()
                            .orElse(-1);
        }
        return depth;
    }

    private Set<AnsibleGroup> above(int level) {
        return level < DEEPEST ? parents : Set.of();
    }
}
