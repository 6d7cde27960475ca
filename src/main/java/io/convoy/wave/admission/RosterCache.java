package io.convoy.wave.admission;

import io.convoy.base.ClusterName;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.inventory.store.MigratedClusterStore;
import io.convoy.program.decide.ProgramRoster;
import io.convoy.program.model.Program;
import io.convoy.program.model.ProgramMember;
import io.convoy.program.selection.DurationModel;
import io.convoy.program.selection.SchedulingSubject;
import io.convoy.wave.store.ProgramStore;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/**
 * Caches the {@link ProgramRoster} built from the stored program and inventory, and rebuilds it when either changes.
 */
@ApplicationScoped
public class RosterCache {

    private final ProgramStore store;
    private final InventoryStore inventory;
    private final MigratedClusterStore migratedClusters;
    private volatile CachedRoster cached = new CachedRoster(-1, -1, ProgramRoster.of(Program.EMPTY, List.of()));

    private record CachedRoster(long cachedProgramVersion, long cachedInventoryVersion, ProgramRoster roster) {
        boolean matchesVersions(long programVersion, long inventoryVersion) {
            return cachedProgramVersion == programVersion && cachedInventoryVersion == inventoryVersion;
        }
    }

    RosterCache(ProgramStore store, InventoryStore inventory, MigratedClusterStore migratedClusters) {
        this.store = store;
        this.inventory = inventory;
        this.migratedClusters = migratedClusters;
    }

    /** Returns the current roster. Joins the caller's transaction. */
    public ProgramRoster current() {
        long programVersion = store.readVersion();
        long inventoryVersion = inventory.version();
        CachedRoster snapshot = cached;
        return snapshot.matchesVersions(programVersion, inventoryVersion)
                ? snapshot.roster()
                : refresh(programVersion, inventoryVersion).roster();
    }

    /** Rebuilds the roster in one thread at a time, because for a large fleet this takes much time and memory. */
    private synchronized CachedRoster refresh(long programVersion, long inventoryVersion) {
        if (!cached.matchesVersions(programVersion, inventoryVersion)) {
            ProgramStore.StoredProgramVersion stored = store.readVersioned();
            // If the inventory changes after its version was read, the roster is rebuilt once more, so it is never
            // stale.
            cached = new CachedRoster(stored.version(), inventoryVersion, buildRoster(stored.program()));
        }
        return cached;
    }

    /** Builds the roster that the given program would have with the current inventory. */
    public ProgramRoster buildRoster(Program program) {
        return ProgramRoster.of(
                program,
                toSubjects(migratedClusters.asPlanned(inventory.listClusters()), program.durationModelOrDefault()));
    }

    /** Returns every cluster in the inventory, with durations estimated at the stored program's rates. */
    public List<SchedulingSubject> listFleet() {
        return toSubjects(
                migratedClusters.asPlanned(inventory.listClusters()),
                current().program().durationModelOrDefault());
    }

    /** Returns the only member of a program that contains just the given cluster. */
    ProgramMember buildSingleMember(Program program, ClusterName cluster) {
        List<Cluster> clusters =
                migratedClusters.asPlanned(inventory.find(cluster).stream().toList());
        return ProgramRoster.of(program, toSubjects(clusters, program.durationModelOrDefault()))
                .members()
                .get(0);
    }

    static List<SchedulingSubject> toSubjects(List<Cluster> clusters, DurationModel durationModel) {
        return clusters.stream()
                .map(cluster -> SchedulingSubject.of(cluster, durationModel))
                .toList();
    }
}
