package io.convoy.inventory.tools;

import io.convoy.inventory.file.SourceItem.Scalar;
import io.convoy.inventory.foreign.ConfluentVersions;
import io.convoy.inventory.gathering.ClusterKindDetector;
import io.convoy.inventory.gathering.Column;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An Ansible host group with its parent groups. Inherited values are computed once and cached.
 *
 * <p>Variables are keyed by {@code Column}, the property of Convoy's inventory that they supply. A {@code Scalar} is a
 * text value with its position in the imported file.
 */
final class AnsibleGroup {

    /** The inventory properties that are not taken from an Ansible variable, even if its name matches. */
    private static final Set<Column> EXCLUDED_COLUMNS =
            Set.of(Column.NODES, Column.HOST, Column.LOAD, Column.DATA_SIZE, Column.CONTACT_POINTS, Column.METADATA);

    private static final Pattern SUBGROUP_SUFFIX = Pattern.compile(
            "(?i)[_-]?((non|not|other)?[_-]?seeds?(_?nodes?)?|(dc|datacenter|data_center)[_-]?\\d+|rack[_-]?\\w{1,2}|az[_-]?\\w)$");

    private static final Pattern DATACENTER_SUFFIX = Pattern.compile("(?i)(?:^|[_-])((?:dc|datacenter)[_-]?\\d+)$");

    /** The maximum number of ancestor levels that are followed, which also ends cycles. */
    private static final int MAX_DEPTH = 50;

    private final String name;
    private final Set<AnsibleGroup> parents = new LinkedHashSet<>();
    private final Map<Column, Scalar> variables = new EnumMap<>(Column.class);
    private Optional<Map<Column, Scalar>> resolvedVariables = Optional.empty();
    private Optional<String> kind = Optional.empty();
    private boolean isKindResolved;
    private int depth = -1;

    AnsibleGroup(String name) {
        this.name = name;
    }

    String name() {
        return name;
    }

    void addParent(AnsibleGroup parent) {
        parents.add(parent);
    }

    void setVariable(String variable, Scalar value) {
        putIfRecognised(variable, value, variables);
    }

    /**
     * Adds an Ansible variable to {@code target} if its name matches a property of Convoy's inventory, as {@code
     * kafka_version} and {@code rack} do. Values with Jinja expressions are skipped, because Convoy cannot evaluate
     * them.
     */
    static void putIfRecognised(String variable, Scalar value, Map<Column, Scalar> target) {
        if (value.text().contains("{{")) {
            return;
        }
        if (variable.equals("ansible_host") || variable.equals("ansible_ssh_host")) {
            target.put(Column.ADDRESS, value);
            return;
        }
        if (variable.startsWith("confluent_") && variable.endsWith("version")) {
            target.putIfAbsent(
                    Column.VERSION, new Scalar(value.place(), ConfluentVersions.toKafkaVersion(value.text())));
            return;
        }
        Column.findByVariableName(variable)
                .filter(column -> !EXCLUDED_COLUMNS.contains(column))
                .filter(column -> column != Column.KIND
                        || ClusterKindDetector.findInName(value.text()).isPresent())
                .ifPresent(column -> target.putIfAbsent(column, value));
    }

    /** Returns the group's own variables merged with those of its ancestors. */
    Map<Column, Scalar> resolveVariables() {
        return resolveVariables(0);
    }

    private Map<Column, Scalar> resolveVariables(int level) {
        if (resolvedVariables.isEmpty()) {
            Map<Column, Scalar> merged = new EnumMap<>(Column.class);
            merged.putAll(variables);
            resolvedVariables = Optional.of(merged);
            parentsWithinDepthLimit(level)
                    .forEach(parent -> parent.resolveVariables(level + 1).forEach(merged::putIfAbsent));
        }
        return resolvedVariables.get();
    }

    /**
     * Returns the kind of cluster, Cassandra or Kafka, that the name of this group or of an ancestor indicates; empty
     * if none does.
     */
    Optional<String> resolveKind() {
        return resolveKind(0);
    }

    private Optional<String> resolveKind(int level) {
        if (!isKindResolved) {
            // Set the flag before asking the parents, because a cycle may lead back to this group.
            isKindResolved = true;
            kind = ClusterKindDetector.isAuxiliaryService(name)
                    ? Optional.empty()
                    : ClusterKindDetector.findInName(name).or(() -> findParentKind(level));
        }
        return kind;
    }

    private Optional<String> findParentKind(int level) {
        return parentsWithinDepthLimit(level).stream()
                .flatMap(parent -> parent.resolveKind(level + 1).stream())
                .findFirst();
    }

    /**
     * Derives a cluster name from the group's name, for use if no variable gives one. Suffixes for seeds, datacenters
     * and racks are removed, because such a group is only part of a cluster.
     */
    String guessClusterName() {
        return guessClusterName(0);
    }

    private String guessClusterName(int level) {
        String baseName = SUBGROUP_SUFFIX.matcher(name).replaceFirst("");
        return baseName.isEmpty()
                ? parentsWithinDepthLimit(level).stream()
                        .filter(parent -> parent.resolveKind(level + 1).isPresent())
                        .findFirst()
                        .map(parent -> parent.guessClusterName(level + 1))
                        .orElse(name)
                : baseName;
    }

    /**
     * Returns the datacenter at the end of the group's name, as in {@code orders_dc1}; an empty string if there is
     * none.
     */
    String guessDatacenterName() {
        Matcher suffix = DATACENTER_SUFFIX.matcher(name);
        return suffix.find() ? suffix.group(1) : "";
    }

    /** Returns the names of this group and its ancestors. */
    Set<String> listOwnAndAncestorNames() {
        Set<String> names = new LinkedHashSet<>();
        collectNames(names);
        return names;
    }

    private void collectNames(Set<String> names) {
        if (names.add(name) && names.size() < MAX_DEPTH) {
            parents.forEach(parent -> parent.collectNames(names));
        }
    }

    /** Returns the length of the longest chain of ancestors above this group. */
    int computeDepth() {
        return computeDepth(0);
    }

    private int computeDepth(int level) {
        if (depth < 0) {
            depth = 0;
            depth = 1
                    + parentsWithinDepthLimit(level).stream()
                            .mapToInt(parent -> parent.computeDepth(level + 1))
                            .max()
                            .orElse(-1);
        }
        return depth;
    }

    private Set<AnsibleGroup> parentsWithinDepthLimit(int level) {
        return level < MAX_DEPTH ? parents : Set.of();
    }
}
