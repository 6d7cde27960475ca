package io.convoy.inventory.importer.formats;

import io.convoy.inventory.importer.merge.ClusterIdentity;
import io.convoy.inventory.importer.merge.Column;
import io.convoy.inventory.importer.merge.EnvironmentNames;
import io.convoy.inventory.importer.merge.FactCollector;
import io.convoy.inventory.importer.merge.FactRow;
import io.convoy.inventory.importer.syntax.SourceLocation;
import io.convoy.inventory.model.Quoted;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Infers the cluster, datacenter and environment of Ansible hosts from their groups, where no variable states them. */
final class AnsibleClusterGuesser {

    private static final String REASON = "inferred from a host group's name";
    private static final Pattern DATACENTER = Pattern.compile("(?i)(?:^|[_-])((?:dc|datacenter)[_-]?\\d+)(?:$|[_-])");

    private static final Pattern NUMBERED_NODE = Pattern.compile("(?i)(?!.*(cluster|ring)[_-]?\\d+$).*(\\d|[_-][a-z])");

    /** How a group that names a cluster is divided: the smaller group of each of its hosts, or an empty string for none. */
    private record Division(SourceLocation location, Set<String> parts) {}

    private final FactCollector collector;
    private final Map<String, AnsibleGroup> groups;
    private final Map<List<String>, String> clusterNames = new HashMap<>();
    private final Map<AnsibleGroup, ClusterIdentity> identities = new HashMap<>();
    private final Map<AnsibleGroup, Set<String>> hostsByGroup = new HashMap<>();
    private final Map<AnsibleGroup, Division> divisions = new LinkedHashMap<>();

    AnsibleClusterGuesser(FactCollector collector, Map<String, AnsibleGroup> groups) {
        this.collector = collector;
        this.groups = groups;
    }

    /**
     * Completes the host's row. Of several candidates for its cluster, a group that the mapping lists comes first. Otherwise a child comes before its parent,
     * and a larger group before a smaller one, such as that of the canaries.
     */
    void complete(FactRow row, AnsibleHost host, List<AnsibleGroup> candidates, boolean isController) {
        List<String> groupNames =
                host.listAllGroups().stream().map(AnsibleGroup::name).toList();
        guessIfUnanimous(
                row,
                Column.DATACENTER,
                groupNames.stream()
                        .flatMap(name -> DATACENTER.matcher(name).results())
                        .map(match -> match.group(1)));
        guessIfUnanimous(row, Column.ENVIRONMENT, groupNames.stream().flatMap(name -> findEnvironment(name).stream()));
        if (!row.getText(Column.CLUSTER).isEmpty()
                || collector.mapping().findDefault(Column.CLUSTER).isPresent()
                || candidates.isEmpty()) {
            return;
        }
        List<AnsibleGroup> clusters = candidates.stream()
                .map(group -> findParentOfNode(group)
                        .filter(parent -> listHosts(parent).size() > 1)
                        .orElse(group))
                .distinct()
                .toList();
        Set<AnsibleGroup> ancestors = clusters.stream()
                .flatMap(group -> group.listLineage().stream().skip(1))
                .collect(Collectors.toSet());
        List<AnsibleGroup> ranked = clusters.stream()
                .sorted(Comparator.comparing((AnsibleGroup group) -> !group.isListedInMapping())
                        .thenComparing(ancestors::contains)
                        .thenComparing(group -> -listHosts(group).size())
                        .thenComparing(AnsibleGroup::name))
                .toList();
        AnsibleGroup chosen = ranked.get(0);
        collector.guessValue(
                row, Column.CLUSTER, guessClusterName(chosen, row.getText(Column.KIND), !isController), REASON);
        row.withIdentity(identities.computeIfAbsent(chosen, this::identify));
        divisions
                .computeIfAbsent(chosen, group -> new Division(host.location(), new TreeSet<>()))
                .parts()
                .add(findPart(ranked, row));
    }

    /** Finds the cluster of a group such as {@code kafka_1}, which only holds one node. */
    private static Optional<AnsibleGroup> findParentOfNode(AnsibleGroup group) {
        return group.hosts().size() == 1
                        && !group.isListedInMapping()
                        && NUMBERED_NODE.matcher(group.name()).matches()
                ? group.listLineage().stream()
                        .skip(1)
                        .filter(parent ->
                                !parent.kinds().isEmpty() && parent.kinds().containsAll(group.kinds()))
                        .findFirst()
                : Optional.empty();
    }

    /** Returns the group's own hosts, and those of its children that hold one node each. */
    private Set<String> listHosts(AnsibleGroup group) {
        if (hostsByGroup.isEmpty()) {
            groups.values().forEach(other -> Stream.concat(Stream.of(other), findParentOfNode(other).stream())
                    .forEach(owner -> hostsByGroup
                            .computeIfAbsent(owner, key -> new LinkedHashSet<>())
                            .addAll(other.hosts())));
        }
        return hostsByGroup.getOrDefault(group, group.hosts());
    }

    /** Reports each group whose hosts are all in smaller groups too, because either the group or each of its parts may be a cluster. */
    void reportDividedGroups() {
        divisions.forEach((group, division) -> {
            if (division.parts().size() > 1 && !division.parts().contains("") && !group.isListedInMapping()) {
                collector
                        .problems()
                        .add(
                                division.location(),
                                "It is unclear whether the group " + Quoted.of(group.name())
                                        + " is one cluster, or each of "
                                        + Quoted.of(String.join(", ", division.parts()))
                                        + " is: list the groups that are clusters under 'clusters' in a mapping (--mapping FILE)");
            }
        });
    }

    /** Returns a smaller group that could be the host's cluster. A ring's datacenters and a cluster's environments need no group to tell them apart. */
    private String findPart(List<AnsibleGroup> ranked, FactRow row) {
        boolean isInRingDatacenter = row.getText(Column.KIND).equals("cassandra")
                && !row.getText(Column.DATACENTER).isEmpty();
        return ranked.stream()
                .filter(group -> !isInRingDatacenter
                        && group.hosts().size() > 1
                        && group.hosts().size() < ranked.get(0).hosts().size())
                .filter(group -> !group.hasOnlyControllers()
                        && findEnvironment(group.name()).isEmpty())
                .map(group -> guessClusterName(group, row.getText(Column.KIND), false))
                .filter(name -> !name.equalsIgnoreCase(row.getText(Column.CLUSTER)))
                .findFirst()
                .orElse("");
    }

    /** Tells groups of one name in different inventories apart by their hosts. */
    private ClusterIdentity identify(AnsibleGroup group) {
        return ClusterIdentity.of(
                "first host of " + Quoted.of(group.name()),
                listHosts(group).stream().map(host -> group.name() + "/" + host).toList());
    }

    private String guessClusterName(AnsibleGroup group, String kind, boolean isBroker) {
        String name = clusterNames.computeIfAbsent(List.of(group.name(), kind), key -> joinSeeds(group, kind));
        // A combined server belongs to the brokers' cluster, although only the controllers' group lists it.
        return isBroker && !group.isListedInMapping() && group.hasOnlyControllers()
                ? name.replaceAll("(?i)controller", "broker")
                : name;
    }

    /** Returns {@code orders} for the group {@code orders_nodes} if {@code orders_seeds} has the rest of its ring. */
    private String joinSeeds(AnsibleGroup group, String kind) {
        String cluster = group.guessClusterName(kind);
        String prefix = cluster.replaceFirst("(?i)(?<![^_-])(node|server)s?$", "");
        return Stream.of("seed", "seeds", "seed_nodes")
                .filter(suffix -> !prefix.equals(cluster) && !group.isListedInMapping())
                .flatMap(suffix ->
                        groups.values().stream().filter(other -> other.name().equalsIgnoreCase(prefix + suffix)))
                .filter(seeds -> seeds.kinds().contains(kind) && !group.hosts().containsAll(seeds.hosts()))
                .map(seeds -> seeds.guessClusterName(kind))
                .findFirst()
                .orElse(cluster);
    }

    private void guessIfUnanimous(FactRow row, Column column, Stream<String> candidates) {
        List<String> values = candidates.distinct().toList();
        if (values.size() == 1) {
            collector.guessValue(row, column, values.get(0), REASON);
        }
    }

    private static Optional<String> findEnvironment(String groupName) {
        return EnvironmentNames.findBySynonym(groupName).or(() -> EnvironmentNames.findInName(groupName));
    }
}
