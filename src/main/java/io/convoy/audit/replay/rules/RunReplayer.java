package io.convoy.audit.replay.rules;

import io.convoy.audit.replay.state.HistoryEvent;
import io.convoy.audit.replay.state.RecordedClusterAttributes;
import io.convoy.audit.replay.state.RecordedDirection;
import io.convoy.audit.replay.state.ReplayedCluster;
import io.convoy.audit.replay.state.ReplayedLimitUsage;
import io.convoy.audit.replay.state.ReplayedRun;
import java.util.Optional;

/**
 * Applies the audit events of migration runs and their steps to the state that is reconstructed from the audit log, and
 * tracks which clusters count against the concurrency limits.
 *
 * <p>A cluster counts from its <em>admission</em>, the scheduler's decision to let its run start, until the run ends.
 * After a success it keeps counting for an observation period, the <em>soak</em>. Runs that have passed their point of
 * no return ({@code passesReturn}), and so cannot be rolled back, are also counted separately.
 */
final class RunReplayer {

    private final ReplayState state;
    private final ReplayedLimitUsage limitUsage = new ReplayedLimitUsage();

    RunReplayer(ReplayState state) {
        this.state = state;
    }

    ReplayedLimitUsage limitUsage() {
        return limitUsage;
    }

    void apply(HistoryEvent event) {
        if (event.hasAction("run.created")) {
            applyCreation(event);
        } else if (event.hasAction(HistoryEvent.RUN_ADMITTED)) {
            applyAdmission(event);
        } else {
            state.findActiveRun(event).ifPresent(run -> applyRunEvent(event, run));
        }
    }

    private void applyCreation(HistoryEvent event) {
        ReplayedCluster cluster = state.getOrCreateCluster(event.cluster());
        cluster.activeRun().ifPresent(this::releaseLimits);
        cluster.setActiveRun(new ReplayedRun(event.runId(), event.detailText("planDigest")));
    }

    private void applyAdmission(HistoryEvent event) {
        ReplayedCluster cluster = state.getOrCreateCluster(event.cluster());
        Optional<ReplayedRun> createdRun = state.findActiveRun(event);
        cluster.activeRun().filter(other -> createdRun.isEmpty()).ifPresent(this::releaseLimits);
        ReplayedRun run = createdRun.orElseGet(() -> new ReplayedRun(event.runId(), event.detailText("plan")));
        RecordedClusterAttributes attributes = RecordedClusterAttributes.of(event);
        cluster.setActiveRun(run);
        run.recordAdmission(event, attributes);
        cluster.recordAdmission(event, attributes);
        state.assignToWave(cluster, event.detailText("wave"));
        limitUsage.expireSoaks(state.program(), event.at());
        limitUsage.addCluster(attributes);
    }

    /**
     * Applies an event of an active run. {@code step.limit} means that a step exceeded its time limit, and the suffix
     * {@code .last} marks the step that ends the run.
     */
    private void applyRunEvent(HistoryEvent event, ReplayedRun run) {
        switch (event.action()) {
            case "step.begun" -> applyStepStart(event, run);
            case "step.done" ->
                run.attemptsAt(event.detailText("step"), RecordedDirection.FORWARD)
                        .recordSuccess(event);
            case "step.undone" ->
                run.attemptsAt(event.detailText("step"), RecordedDirection.BACK).recordSuccess(event);
            case "downtime.cancelled" -> run.recordCancelledDowntime();
            case "downtime.clients-returned" -> run.recordReturnedClients(event);
            case "step.failed" ->
                run.currentAttemptsAt(event.detailText("step")).recordFailure();
            case "step.gave-up", "step.limit" -> applyGiveUp(event, run);
            case "run.paused", "run.needs_attention" -> run.recordStop(event);
            case "amendment.proposed", "amendment.approved", "amendment.declined", "amendment.superseded" ->
                run.recordAmendment(event);
            case "run.asked-to-pause" -> run.recordPauseRequest(event);
            case "run.pause-withdrawn", "run.asked-to-roll-back" -> run.endPauseRequest();
            case "run.running" -> run.recordResume();
            case "run.rolling_back" -> applyRollbackStart(event, run);
            case "step.done.last", "run.succeeded" -> applyRunEnd(event, run, true);
            case "step.undone.last", "run.rolled_back", "run.abandoned" -> applyRunEnd(event, run, false);
            default -> {}
        }
    }

    private void applyStepStart(HistoryEvent event, ReplayedRun run) {
        run.followDowntime(event);
        run.attemptsAt(event.detailText("step"), event.direction())
                .recordStart(event.details().path("attempt").asLong());
        if (event.direction() == RecordedDirection.BACK) {
            run.recordRollbackStart(event);
        } else if (event.details().path("passesReturn").asBoolean() && !run.isPastPointOfNoReturn()) {
            run.markPastPointOfNoReturn();
            run.admission().ifPresent(admission -> limitUsage.adjustPastNoReturnCount(admission.attributes(), 1));
        }
    }

    private static void applyGiveUp(HistoryEvent event, ReplayedRun run) {
        run.currentAttemptsAt(event.detailText("step")).recordFailure();
        run.recordStop(event);
    }

    private static void applyRollbackStart(HistoryEvent event, ReplayedRun run) {
        run.recordResume();
        run.recordRollbackStart(event);
    }

    private void applyRunEnd(HistoryEvent event, ReplayedRun run, boolean succeeded) {
        state.getOrCreateCluster(event.cluster()).recordRunEnd(run, succeeded, event);
        if (succeeded && run.admission().isPresent()) {
            releasePastNoReturnCount(run);
            limitUsage.startSoak(run, run.admission().get().attributes(), event.at());
        } else {
            releaseLimits(run);
        }
    }

    private void releaseLimits(ReplayedRun run) {
        releasePastNoReturnCount(run);
        run.admission().ifPresent(admission -> limitUsage.removeCluster(admission.attributes()));
    }

    private void releasePastNoReturnCount(ReplayedRun run) {
        if (run.isPastPointOfNoReturn()) {
            run.admission().ifPresent(admission -> limitUsage.adjustPastNoReturnCount(admission.attributes(), -1));
        }
    }
}
