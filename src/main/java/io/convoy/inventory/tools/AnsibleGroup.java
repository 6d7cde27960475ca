package io.convoy.inventory.tools;

import io.convoy.inventory.file.SourceItem.Scalar;
import io.convoy.inventory.foreign.NamedValues;
import io.convoy.inventory.gathering.NameMeaning;
import io.convoy.inventory.gathering.SourceMapping;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An Ansible host group with its variables and parent groups. */
final class AnsibleGroup {

    private static final Pattern SUBGROUP_SUFFIX = Pattern.compile(
            "(?i)[_-]?((non|not|other)?[_-]?seeds?(_?nodes?)?|(dc|datacenter|data_center)[_-]?\\d+|rack[_-]?\\w{1,2}|az[_-]?\\w)$");

    private static final Pattern DATACENTER_SUFFIX = Pattern.compile("(?i)(?:^|[_-])((?:dc|datacenter)[_-]?\\d+)$");

    /** The maximum number of ancestor levels that are followed, which also ends cycles. */
    private static final int MAX_DEPTH = 50;

    private final String name;
    private final Set<AnsibleGroup> parents = new LinkedHashSet<>();
    private final Map<String, Scalar> variables = new LinkedHashMap<>();
    private Optional<NameMeaning> meaning = Optional.empty();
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

    Map<String, Scalar> variables() {
        return variables;
    }

    /** Adds a variable that the import can use. A Jinja expression is skipped, because Convoy cannot evaluate it. */
    static void putIfRecognised(String variable, Scalar value, Map<String, Scalar> target) {
        if (!value.text().contains("{{")
                && (AnsibleHosts.SSH_ADDRESS_VARIABLES.contains(variable) || NamedValues.isRecognised(variable))) {
            target.put(variable, value);
        }
    }

    /** Returns this group and its ancestors, nearest first. */
    List<AnsibleGroup> listLineage() {
        List<AnsibleGroup> lineage = new ArrayList<>(List.of(this));
        for (int i = 0; i < lineage.size(); i++) {
            lineage.get(i).parents.stream()
                    .filter(parent -> !lineage.contains(parent))
                    .limit(MAX_DEPTH - lineage.size())
                    .toList()
                    .forEach(lineage::add);
        }
        return lineage;
    }

    /** Returns what the group's name says. If it names no product, a parent supplies it, preferably a parent of nodes. */
    NameMeaning resolveMeaning(SourceMapping mapping) {
        return resolveMeaning(mapping, 0);
    }

    private NameMeaning resolveMeaning(SourceMapping mapping, int level) {
        if (meaning.isEmpty()) {
            NameMeaning own = NameMeaning.of(name, mapping);
            // Set the meaning before asking the parents, because a cycle may lead back to this group.
            meaning = Optional.of(own);
            if (own.kinds().isEmpty() && own.exclusion().isEmpty()) {
                parentsWithinDepthLimit(level).stream()
                        .map(parent -> parent.resolveMeaning(mapping, level + 1))
                        .filter(parent ->
                                !parent.kinds().isEmpty() || parent.exclusion().isPresent())
                        .min(Comparator.comparing((NameMeaning parent) ->
                                        parent.exclusion().isPresent())
                                .thenComparing(parent -> parent.kinds().size() != 1))
                        .ifPresent(parent -> meaning = Optional.of(new NameMeaning(
                                parent.kinds(),
                                own.isController() || parent.isController(),
                                parent.exclusion().map(reason -> "has a parent that " + reason))));
            }
        }
        return meaning.get();
    }

    /**
     * Derives a cluster name from the group's name, for use if no variable gives one. Suffixes for seeds, datacenters
     * and racks are removed, because such a group is only part of a cluster.
     */
    String guessClusterName(SourceMapping mapping) {
        return guessClusterName(mapping, 0);
    }

    private String guessClusterName(SourceMapping mapping, int level) {
        String baseName = SUBGROUP_SUFFIX.matcher(name).replaceFirst("");
        return baseName.isEmpty()
                ? parentsWithinDepthLimit(level).stream()
                        .filter(parent -> !parent.resolveMeaning(mapping)
                                        .kinds()
                                        .isEmpty()
                                && parent.resolveMeaning(mapping).exclusion().isEmpty())
                        .findFirst()
                        .map(parent -> parent.guessClusterName(mapping, level + 1))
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
