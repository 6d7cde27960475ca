package io.convoy.simulation.forecast;

import io.convoy.audit.AuditAction;
import io.convoy.program.decide.ProgramRoster;
import io.convoy.program.model.ProgramMember;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Counts, from the audit log alone, how many clusters were migrating or soaking at the same time. */
final class FleetLimit {

    private FleetLimit() {}

    /**
     * Returns the highest number of clusters that were migrating or soaking at once. The test fails if a cluster has
     * two runs at the same time.
     */
    static int mostAtOnce(ProgramRoster roster, List<AuditAction> acts) {
        Map<String, Instant> soaking = new HashMap<>();
        Set<String> moving = new HashSet<>();
        int most = 0;
        for (AuditAction act : acts) {
            soaking.values().removeIf(until -> !until.isAfter(act.at()));
            if (act.act().equals("run.admitted")) {
                if (!moving.add(act.subject())) {
                    throw new AssertionError(act.subject() + " is in two runs");
                }
            } else if (act.act().endsWith(".last")) {
                moving.remove(act.subject());
                if (act.act().equals("step.done.last")) {
                    soaking.put(act.subject(), act.at().plus(soak(roster, act.subject())));
                    soaking.values().removeIf(until -> !until.isAfter(act.at()));
                }
            }
            most = Math.max(most, moving.size() + soaking.size());
        }
        return most;
    }

    private static java.time.Duration soak(ProgramRoster roster, String cluster) {
        return roster.findMember(new io.convoy.base.ClusterName(cluster))
                .map(ProgramMember::wave)
                .orElseThrow()
                .clusterSoakDuration();
    }
}
