package io.convoy.ui.fleet;

import io.convoy.api.inventory.ClusterSummary;
import io.convoy.base.ClusterName;
import io.convoy.program.decide.Hold;
import io.convoy.program.decide.Phase;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A chosen cluster, with what verdicts depend on.
 *
 * @param phase empty for one that is in no wave
 * @param holds that stand, of whatever scope
 */
record Candidate(ClusterSummary cluster, Optional<Phase> phase, List<Hold> holds) {

    private static final Set<String> STILL = Set.of("NOT_STARTED", "SUCCEEDED", "ROLLED_BACK", "ABANDONED");

    ClusterName name() {
        return new ClusterName(cluster.name());
    }

    boolean isMoving() {
        return !STILL.contains(cluster.state());
    }

    /** One that is to move once more has not, whatever its last run says. */
    boolean hasMoved() {
        return hasRunToItsEnd() && phase.filter(Phase.NOT_STARTED::equals).isEmpty();
    }

    boolean hasRunToItsEnd() {
        return cluster.state().equals("SUCCEEDED");
    }

    Optional<Hold> ownHold() {
        return holds.stream()
                .filter(hold -> hold.scope().value().equals("cluster:" + cluster.name()))
                .findFirst();
    }

    /** One that keeps others still, too. */
    Optional<Hold> widerHold() {
        return holds.stream()
                .filter(hold -> {
                    String scope = hold.scope().value();
                    return scope.equals("program")
                            || scope.equals("wave:" + cluster.wave())
                            || cluster.regions().stream()
                                    .anyMatch(region -> scope.equalsIgnoreCase("region:" + region));
                })
                .findFirst();
    }
}
