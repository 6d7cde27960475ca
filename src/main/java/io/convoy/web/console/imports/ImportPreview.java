package io.convoy.web.console.imports;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.inventory.document.InventoryExport;
import io.convoy.inventory.importer.binding.ImportSources;
import io.convoy.inventory.importer.syntax.SourceReport;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.store.ImportResult;
import io.convoy.inventory.store.ResolvedCluster;
import io.convoy.inventory.targets.NewDatacenters;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What importing an inventory file would do.
 *
 * @param sources the input that would be imported, including the migration targets chosen in the form
 * @param report how the user's file was interpreted
 * @param fleet the clusters in {@code sources}, completed with their stored values
 */
record ImportPreview(ImportSources sources, ImportResult result, SourceReport report, Fleet fleet) {

    private static final int MAX_ROWS = 500;

    /** A cluster that the import would add. */
    record NewCluster(String name, String facts, String target) {}

    /**
     * Returns a digest of the import's outcome. The form sends it back on confirmation, so that the import runs only if
     * the outcome is still the one that the user saw.
     */
    public String digest() {
        String outcome = InventoryExport.toJson(fleet) + result.added() + result.changed() + result.newLogins();
        return Digest.of(outcome.getBytes(StandardCharsets.UTF_8)).value();
    }

    public List<NewCluster> newClusters() {
        Set<ClusterName> added = Set.copyOf(result.added());
        return fleet.clusters().stream()
                .filter(cluster -> added.contains(cluster.name()))
                .limit(MAX_ROWS)
                .map(cluster -> new NewCluster(
                        cluster.name().value(),
                        result.facts().getOrDefault(cluster.name(), ""),
                        cluster.target().map(ImportPreview::describeTarget).orElse("")))
                .toList();
    }

    public int unlistedCount() {
        return Math.max(0, result.added().size() - MAX_ROWS);
    }

    public int nodeCount() {
        return fleet.clusters().stream()
                .flatMap(cluster -> (cluster.newDatacenters().isEmpty()
                                        && cluster.target().isPresent()
                                ? cluster.datacenters()
                                : cluster.replacedDatacenters())
                        .stream())
                .mapToInt(Datacenter::nodeCount)
                .sum();
    }

    /** Returns the doubts about the targets that the report does not have already. */
    public List<String> warnings() {
        return ResolvedCluster.summarizeNotes(fleet.clusters().stream()
                        .map(cluster ->
                                new ResolvedCluster(cluster, cluster, Map.of(), NewDatacenters.listWarnings(cluster)))
                        .toList())
                .stream()
                .filter(warning -> !report.questions().contains(warning))
                .toList();
    }

    /**
     * Returns how many existing clusters would lose their access settings. Importing a cluster as a rehearsal (a
     * simulated migration) removes those settings.
     */
    public long losingAccessCount() {
        return result.changed().stream()
                .filter(cluster -> cluster.facts().stream()
                        .anyMatch(change ->
                                change.fact().equals("access") && change.after().isEmpty()))
                .count();
    }

    public long withoutTargetCount() {
        return fleet.clusters().stream()
                .filter(cluster -> cluster.target().isEmpty())
                .count();
    }

    private static String describeTarget(MigrationTarget target) {
        String strategy = target.strategy().equals("pretend") ? "rehearsal" : target.strategy();
        return Stream.concat(
                        Stream.of(strategy),
                        target.datacenters().stream()
                                .map(MigrationTarget.TargetDatacenter::datacenter)
                                .map(datacenter -> datacenter.provider() + "/" + datacenter.region())
                                .distinct())
                .collect(Collectors.joining(" · "));
    }
}
