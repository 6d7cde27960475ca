package io.convoy.program.targeting;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Texts;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.SimulatedClusters;
import io.convoy.inventory.store.ImportResult.ChangedCluster;
import io.convoy.inventory.store.ResolvedCluster;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * What the rules do to the inventory.
 *
 * @param matches the number of clusters that each rule selects, by its name
 * @param notes what the rules could not do, or withheld from moving clusters, and the logins that go to new hosts
 */
public record RuleReport(
        long version,
        Map<String, Long> matches,
        List<ResolvedCluster> clusters,
        List<ChangedCluster> changed,
        List<String> notes) {

    static RuleReport of(
            long version,
            List<Rule> rules,
            List<ResolvedCluster> clusters,
            List<ChangedCluster> changed,
            List<String> newLogins) {
        Map<String, Long> matches = new LinkedHashMap<>();
        rules.forEach(rule -> matches.put(rule.name(), 0L));
        clusters.forEach(cluster ->
                Rule.listMatching(rules, cluster.own()).forEach(rule -> matches.merge(rule.name(), 1L, Long::sum)));
        List<String> notes = new ArrayList<>(ResolvedCluster.summarizeNotes(clusters));
        matches.entrySet().stream()
                .filter(match -> match.getValue() == 0)
                .forEach(match -> notes.add("Rule " + match.getKey() + " selects no cluster."));
        List<ClusterName> overriding = clusters.stream()
                .map(ResolvedCluster::own)
                .filter(own -> !own.newDatacenters().isEmpty() || SimulatedClusters.isSimulated(own))
                .filter(own -> Rule.listMatching(rules, own).stream()
                        .anyMatch(rule -> !rule.regions().isEmpty()))
                .map(Cluster::name)
                .toList();
        if (!overriding.isEmpty()) {
            notes.add(
                    Texts.abbreviateList(overriding, 10)
                            + ": The cluster's own target wins over the map of regions. To follow the rules, reset that target.");
        }
        notes.addAll(newLogins);
        return new RuleReport(version, matches, clusters, changed, List.copyOf(notes));
    }

    public long withTarget() {
        return count(cluster -> cluster.target().isPresent());
    }

    public long withAccess() {
        return count(cluster -> cluster.access().isPresent());
    }

    public long withSize() {
        return count(cluster -> !cluster.newDatacenters().isEmpty()
                && cluster.newDatacenters().stream()
                        .allMatch(datacenter -> datacenter.nodeSizes().count() == datacenter.nodeCount()));
    }

    private long count(Predicate<Cluster> condition) {
        return clusters.stream()
                .map(ResolvedCluster::effective)
                .filter(condition)
                .count();
    }
}
