package io.convoy.simulation.search;

import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.review.Planner;
import io.convoy.migration.plan.review.StalenessVerdict;
import io.convoy.simulation.SimulatedConvoy;
import io.convoy.simulation.Trace;
import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The operator who plans again after an abandoned run, and follows the plan's findings until it can be approved. */
record Replanning(World world, SimulatedConvoy convoy) {

    private static final Duration INTERVAL = Duration.ofMinutes(40);

    /** Returns empty if the run was not abandoned, or its strategy cannot finish such a move. */
    Optional<ChangePlan> awaitApprovablePlan(Instant deadline) {
        if (!(convoy.state() instanceof RunState.Abandoned)
                || world.findFollowUpPlanner().isEmpty()) {
            return Optional.empty();
        }
        Trace trace = convoy.get(Trace.class);
        while (true) {
            Instant next = VirtualTime.now().plus(INTERVAL);
            VirtualTime.advanceTo(() -> next);
            ChangePlan plan = convoy.callWhenUp(() -> findPlanner().createPlan("acme", convoy.entry()));
            plan.findings().stream()
                    .filter(finding -> finding.severity() != Finding.Severity.NOTE)
                    .forEach(finding -> world.followFinding(finding, convoy));
            Optional<String> obstacle = findObstacle(plan);
            trace.record("the operator plans again: "
                    + obstacle.orElseGet(
                            () -> plan.summary().replace(convoy.id().toString(), "RUN")));
            if (obstacle.isEmpty()) {
                return Optional.of(plan);
            }
            if (VirtualTime.now().isAfter(deadline)) {
                throw Invariant.LIVENESS.violated("dead-end", obstacle.get());
            }
        }
    }

    private Optional<String> findObstacle(ChangePlan plan) {
        return plan.isBlocked()
                ? Optional.of(plan.findingsOf(Finding.Severity.BLOCKER).toString())
                : StalenessVerdict.of(plan.facts(), convoy.callWhenUp(() -> findPlanner()
                                .readFactsFor(plan, convoy.entry())))
                        .findRejectionReason();
    }

    private Planner findPlanner() {
        return world.findFollowUpPlanner().orElseThrow();
    }
}
