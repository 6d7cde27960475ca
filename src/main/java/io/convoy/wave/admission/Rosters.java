package io.convoy.wave.admission;

import io.convoy.base.ClusterName;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.inventory.store.MigratedClusterStore;
import io.convoy.program.decide.Roster;
import io.convoy.program.model.Member;
import io.convoy.program.model.Program;
import io.convoy.program.selection.DurationModel;
import io.convoy.program.selection.Subject;
import io.convoy.wave.store.ProgramStore;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/**
 * Caches the {@link ProgramRoster} built from the stored program and inventory, and rebuilds it when either changes.
 */
@ApplicationScoped
public class Rosters {

    private final ProgramStore store;
    private final InventoryStore inventory;
    private final MigratedClusterStore moved;
    private volatile Kept kept = new Kept(-1, -1, Roster.of(Program.EMPTY, List.of()));

    private record Kept(long program, long inventory, Roster roster) {
        boolean isOf(long programVersion, long inventoryVersion) {
            return program == programVersion && inventory == inventoryVersion;
        }
    }

    Rosters(ProgramStore store, InventoryStore inventory, MigratedClusterStore moved) {
        this.store = store;
        this.inventory = inventory;
        this.moved = moved;
    }

    /** Returns the current roster. Joins the caller's transaction. */
    public Roster present() {
        long programVersion = store.version();
        long inventoryVersion = inventory.version();
        Kept known = kept;
        return known.isOf(programVersion, inventoryVersion)
                ? known.roster()
                : renewed(programVersion, inventoryVersion).roster();
    }

    /** Rebuilds the roster in one thread at a time, because for a large fleet this takes much time and memory. */
    private synchronized Kept renewed(long programVersion, long inventoryVersion) {
        if (!kept.isOf(programVersion, inventoryVersion)) {
            ProgramStore.Versioned stored = store.versioned();
            // If the inventory changes after its version was read, the roster is rebuilt once more, so it is never
            // stale.
            kept = new Kept(stored.version(), inventoryVersion, of(stored.program()));
        }
        return kept;
    }

    /** Builds the roster that the given program would have with the current inventory. */
    public Roster of(Program program) {
        return Roster.of(program, subjects(moved.asPlanned(inventory.listClusters()), program.paceOrUsual()));
    }

    /** Returns every cluster in the inventory, with durations estimated at the stored program's rates. */
    public List<Subject> fleet() {
        return subjects(moved.asPlanned(inventory.listClusters()), present().program().paceOrUsual());
    }

    /** Returns the only member of a program that contains just the given cluster. */
    Member alone(Program program, ClusterName cluster) {
        List<Cluster> known = moved.asPlanned(inventory.find(cluster).stream().toList());
        return Roster.of(program, subjects(known, program.paceOrUsual()))
                .members()
                .get(0);
    }

    static List<Subject> subjects(List<Cluster> clusters, DurationModel pace) {
        return clusters.stream().map(cluster -> Subject.of(cluster, pace)).toList();
    }
}
