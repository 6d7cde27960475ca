package io.convoy.engine.cassandra.preflight;

import io.convoy.common.base.DurationText;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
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
        if (!migration.cluster().movesWithinKubernetes() && migration.sourceHas(NodeFeature.ALL_SETTINGS)) {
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
        if (migration.replacesSource()) {
            notes.add(
                    PreflightCheck.note(
                            "stale rows",
                            "Passes are repeated for at most " + DurationText.format(VerifyDatacenter.PASS_BUDGET)
                                    + " before the cutover, and as long after the last pass. Where that does not suffice, moved clients can miss the writes"
                                    + " that a later crash or lost node has kept from the new side, until the last pass has ended. A joint failure of new nodes after that pass is the cluster's own risk.",
                            "The cutover's question names such events. Restart no node between the pass and the cutover if an application cannot tolerate stale rows."));
        }
        return notes;
    }
}
