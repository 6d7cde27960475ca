package io.convoy.engine.cassandra.preflight;

import io.convoy.migration.plan.model.Finding;
import java.util.ArrayList;
import java.util.List;

/**
 * Produces the informational notes that a plan for a new datacenter has even if nothing is wrong. They cover the
 * settings that new nodes inherit, the seeds, the superuser role that Convoy leaves behind, and how long Convoy watches
 * for clients before it removes the old datacenter.
 */
final class GeneralMigrationNotes {

    private GeneralMigrationNotes() {}

    static List<Finding> collectNotes(DatacenterMigration migration, PlanningPolicy policy) {
        List<Finding> notes = new ArrayList<>();
        if (!migration.cluster().movesWithinKubernetes()) {
            notes.add(PreflightCheck.note(
                    "settings",
                    "The new nodes inherit the old ones' settings, except for addresses, paths and the sizes that Cassandra"
                            + " derives from heap, cores and disks (memtables, caches, compactors).",
                    "If the old nodes have tuned values there, choose the new ones in target.settings."));
        }
        if (migration.replacesSource() && !migration.isOperatorManaged()) {
            notes.add(PreflightCheck.note(
                    "seeds",
                    "The new nodes start with seeds in " + migration.source()
                            + " only, so that none can start a ring of its own.",
                    "When they have joined, add nodes of " + migration.targetName()
                            + " to the seeds of every node that stays; the first decommission waits for that."));
        }
        if (migration.sourceSettings().requiresLogin()) {
            notes.add(PreflightCheck.note(
                    "roles",
                    "The superuser '" + policy.superuser() + "' remains after the run.",
                    "Drop it when Convoy no longer manages this cluster."));
        }
        if (migration.replacesSource() && migration.clientQuietPeriod().isEmpty()) {
            notes.add(PreflightCheck.warning(
                    "quiet time",
                    "Convoy lists only the clients that are connected now, and takes a few seconds without a request as the sign that all have"
                            + " moved. It misses a periodic job that does not run before the old replicas are withdrawn.",
                    "Set target.clientsQuiet to the period of the slowest job."));
        }
        return notes;
    }
}
