package io.convoy.inventory.store;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Problem;
import io.convoy.common.base.Refusal;
import io.convoy.inventory.importer.syntax.SourceReport;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.store.FleetResolution.ResolvedFleet;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Holds back the imported datacenters and target of moving clusters, which only an approved amendment may change. */
@ApplicationScoped
class MovingClusterEntries {

    private final FleetResolution resolution;
    private final EntryAmendments amendments;

    /** The entries to store now, and the import's report with a note for each cluster that waits. */
    record Remainder(ResolvedFleet fleet, SourceReport report) {}

    MovingClusterEntries(FleetResolution resolution, EntryAmendments amendments) {
        this.resolution = resolution;
        this.amendments = amendments;
    }

    /** Returns empty if nothing is held back, and refuses the import if a change cannot be amended. */
    Optional<Remainder> holdBack(ResolvedFleet fleet, FleetUpdate update, SourceReport report, WriteRequest request) {
        Set<ClusterName> inUse = resolution.listClustersInUse();
        Map<ClusterName, ResolvedCluster> moving = resolution.findStored(new Fleet(
                fleet.name(),
                update.changed().stream()
                        .map(FleetUpdate.PendingCluster::cluster)
                        .filter(cluster -> inUse.contains(cluster.name()) && amendments.canAmend(cluster.name()))
                        .toList()));
        List<ResolvedCluster> clusters = new ArrayList<>();
        List<String> notes = new ArrayList<>(report.ignored());
        for (ResolvedCluster imported : fleet.clusters()) {
            ResolvedCluster stored = moving.get(imported.name());
            if (stored == null
                    || (stored.effective()
                                    .datacenters()
                                    .equals(imported.effective().datacenters())
                            && stored.effective()
                                    .target()
                                    .equals(imported.effective().target()))) {
                clusters.add(imported);
                continue;
            }
            amendments.findRefusal(stored.effective(), imported.effective()).ifPresent(reason -> {
                throw Refusal.conflict(
                        ActiveMigrationCheck.SUMMARY,
                        List.of(Problem.at("", "Cluster '" + imported.name() + "' is being moved, and " + reason)));
            });
            if (!request.dryRun()) {
                amendments.request(imported.effective(), request.actor());
            }
            clusters.add(new ResolvedCluster(
                    keepMove(imported.own(), stored.own()),
                    keepMove(imported.effective(), stored.effective()),
                    imported.origins(),
                    imported.notes()));
            notes.add("until their amendment is approved, the nodes and target of the moving cluster '"
                    + imported.name() + "': convoy amend " + imported.name());
        }
        return notes.equals(report.ignored())
                ? Optional.empty()
                : Optional.of(new Remainder(
                        new ResolvedFleet(fleet.name(), clusters, fleet.staleClusters()),
                        new SourceReport(
                                report.recognisedAs(),
                                report.understood(),
                                report.guessed(),
                                notes,
                                report.questions())));
    }

    private static Cluster keepMove(Cluster imported, Cluster stored) {
        return imported.withMove(stored.datacenters(), stored.target());
    }
}
