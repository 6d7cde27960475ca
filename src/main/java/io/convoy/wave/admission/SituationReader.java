package io.convoy.wave.admission;

import io.convoy.base.ClusterName;
import io.convoy.execution.engine.RunService;
import io.convoy.execution.run.Run;
import io.convoy.execution.run.RunState;
import io.convoy.program.decide.ClusterProgress;
import io.convoy.program.decide.Phase;
import io.convoy.program.decide.ProgramRoster;
import io.convoy.program.decide.ProgramSituation;
import io.convoy.program.model.LimitMeasure;
import io.convoy.program.model.ProgramMember;
import io.convoy.wave.store.HoldStore;
import io.convoy.wave.store.ProgramStore;
import io.convoy.wave.store.SkipDecision;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads the stored state that is needed to decide which clusters may start: the progress of every cluster, the state of
 * every wave, and the holds (pauses). Its methods join the caller's transaction.
 */
@ApplicationScoped
class SituationReader {

    private final ProgramStore store;
    private final HoldStore holds;
    private final RunService runs;
    private final ApprovedPlans plans;
    private final StartCondition condition;
    private final Clock clock;

    SituationReader(
            ProgramStore store,
            HoldStore holds,
            RunService runs,
            ApprovedPlans plans,
            StartCondition condition,
            Clock clock) {
        this.condition = condition;
        this.store = store;
        this.holds = holds;
        this.runs = runs;
        this.plans = plans;
        this.clock = clock;
    }

    ProgramSituation readSituation(ProgramRoster roster) {
        StoredFacts facts = new StoredFacts(
                runs.latestByCluster(),
                plans.snapshot(),
                store.readSkipDecisions(),
                roster.program().limits().hasBoundOn(LimitMeasure.PAST_RETURN));
        Function<ProgramMember, Optional<String>> obstacles = condition.readObstacles(roster, clock.instant());
        return new ProgramSituation(
                roster.members().stream()
                        .map(member -> {
                            ClusterProgress progress = determineProgress(member, facts);
                            return progress.phase() == Phase.NOT_STARTED
                                    ? progress.withUnmetControl(obstacles.apply(member))
                                    : progress;
                        })
                        .toList(),
                store.readWaveStatuses(),
                holds.listHolds(),
                clock.instant());
    }

    /**
     * The data that is read once for all clusters.
     *
     * @param needsPointOfNoReturn whether a limit counts the runs past their point of no return, which requires a query
     *     per run
     */
    private record StoredFacts(
            Map<ClusterName, Run> latestRuns,
            ApprovedPlans.PlanStatusSnapshot planStatus,
            Map<ClusterName, SkipDecision> skipDecisions,
            boolean needsPointOfNoReturn) {}

    private ClusterProgress determineProgress(ProgramMember member, StoredFacts facts) {
        ClusterName cluster = member.cluster();
        Optional<Run> run = Optional.ofNullable(facts.latestRuns().get(cluster));
        Optional<SkipDecision> skipDecision =
                Optional.ofNullable(facts.skipDecisions().get(cluster));
        if (run.isPresent() && !run.get().state().isFinal()) {
            return progressOfActiveRun(run.get(), facts.needsPointOfNoReturn());
        }
        if (skipDecision.filter(SkipDecision::isSkipped).isPresent()) {
            return ClusterProgress.of(Phase.SKIPPED, skipDecision.get().decidedAt());
        }
        if (run.isPresent() && !isRestartAuthorized(run.get(), skipDecision, facts)) {
            boolean succeeded = run.get().state() instanceof RunState.Succeeded;
            return ClusterProgress.of(
                    succeeded ? Phase.SUCCEEDED : Phase.ROLLED_BACK, run.get().changedAt());
        }
        return ClusterProgress.notStarted(
                member.subject().isImported()
                        ? facts.planStatus().findObstacle(cluster)
                        : Optional.of("It is not in the inventory, or its entry cannot be read: import it"));
    }

    private ClusterProgress progressOfActiveRun(Run run, boolean needsPointOfNoReturn) {
        return new ClusterProgress(
                Phase.MOVING,
                run.createdAt(),
                needsPointOfNoReturn && runs.hasPassedPointOfNoReturn(run),
                run.state() instanceof RunState.NeedsAttention,
                Optional.empty());
    }

    /**
     * Returns whether a cluster may migrate again after its run has ended, because an operator has since requested a
     * retry or approved a plan. A retry is stored as a {@code SkipDecision} whose {@code isSkipped()} is false.
     */
    private static boolean isRestartAuthorized(Run endedRun, Optional<SkipDecision> skipDecision, StoredFacts facts) {
        boolean wasRetried = skipDecision
                .filter(decision ->
                        !decision.isSkipped() && decision.decidedAt().isAfter(endedRun.changedAt()))
                .isPresent();
        // An operator's retry reuses the approved plan, so it does not apply after an abandoned run, which leaves the
        // cluster in a state that the plan does not expect. Only a new approval restarts such a cluster.
        return (wasRetried && !(endedRun.state() instanceof RunState.Abandoned))
                || facts.planStatus().isApprovedSince(endedRun);
    }
}
