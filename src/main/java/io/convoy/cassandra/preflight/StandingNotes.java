package io.convoy.cassandra.preflight;

import io.convoy.plan.model.Finding;
import java.util.ArrayList;
import java.util.List;

/**
 * Produces the informational findings that accompany a datacenter migration even if nothing is wrong: inherited
 * settings, seeds, the remaining superuser and the client quiet period.
 */
final class StandingNotes {

    private StandingNotes() {}

    static List<Finding> of(DatacenterMigration move, PlanningPolicy policy) {
        List<Finding> notes = new ArrayList<>();
        if (!move.isOperated()) {
            notes.add(PreflightCheck.note(
                    "settings",
                    "The new nodes inherit the old ones' settings, except for addresses, paths and the sizes that Cassandra"
                            + " derives from heap, cores and disks (memtables, caches, compactors).",
                    "If the old nodes have tuned values there, choose the new ones in target.settings."));
        }
        if (move.replaces() && !move.isOperated()) {
            new TargetSettings(move)
                    .whyNoNewSeeds()
                    .ifPresent(why -> notes.add(PreflightCheck.note(
                            "seeds",
                            why + ". So the new nodes start with seeds in " + move.source()
                                    + " only, which will be removed.",
                            "When they have joined, add nodes of " + move.targetName()
                                    + " to the seeds of every node; the last step waits for that.")));
        }
        if (move.sourceSettings().requiresLogin()) {
            notes.add(PreflightCheck.note(
                    "roles",
                    "The superuser '" + policy.superuser() + "' remains after the run.",
                    "Drop it when Convoy no longer manages this cluster."));
        }
        if (move.replaces() && move.clientsQuiet().isEmpty()) {
            notes.add(PreflightCheck.note(
                    "quiet time",
                    "Convoy lists only the clients that are connected now, and takes a few seconds without a request as the sign that all have"
                            + " moved. It misses a periodic job that does not run before the old replicas are withdrawn.",
                    "Set target.clientsQuiet to the period of the slowest job."));
        }
        return notes;
    }
}
