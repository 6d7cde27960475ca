package io.convoy.program.scheduling.triage;

import static io.convoy.program.scheduling.triage.Triage.TriageVerdict.NO;
import static io.convoy.program.scheduling.triage.Triage.TriageVerdict.POSSIBLY;
import static io.convoy.program.scheduling.triage.Triage.TriageVerdict.UNKNOWN;
import static io.convoy.program.scheduling.triage.Triage.TriageVerdict.YES;

import io.convoy.migration.execution.guard.RunWatchers;
import io.convoy.migration.execution.latency.LatencyStore.LatencySample;
import io.convoy.migration.execution.notes.NetworkFault;
import io.convoy.migration.execution.notes.NetworkStatus;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.ClientDowntime;
import io.convoy.migration.execution.run.ClientLatency;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.RunReport.StepReport;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.PlanOutline;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepTrait.Flag;
import io.convoy.program.scheduling.triage.Triage.TriageAnswer;
import io.convoy.program.scheduling.triage.Triage.TriageVerdict;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is stored about an active run, and the answers that follow from it. In each answer, the first rule that applies wins.
 *
 * @param baseline the run's first sample of its clients' latency
 * @param latest the latest such sample
 * @param hasDrift whether the cluster has a change that neither the plan explains nor an operator has accepted
 * @param isHeldByCheck whether a health check that selects the cluster has not passed
 */
public record RunSignals(
        RunState.Active state,
        List<StepReport> steps,
        RunNotes notes,
        Optional<LatencySample> baseline,
        Optional<LatencySample> latest,
        boolean hasDrift,
        boolean isHeldByCheck,
        Instant now) {

    private static final Duration MAX_SAMPLE_AGE = Duration.ofMinutes(5);
    /** The nodes report a decaying average, which stays above zero long after a single timeout. */
    private static final double MIN_FAILED_SHARE = 0.001;

    private static final Duration MIN_SLOW_P99 = Duration.ofMillis(50);

    public TriageAnswer assessClients() {
        if (areClientsDown()) {
            return YES.because("The run has asked clients to stop, and they are not confirmed as started again.");
        }
        Optional<ClientLatency> recent = latest.filter(
                        sample -> now.isBefore(sample.at().plus(MAX_SAMPLE_AGE)))
                .map(LatencySample::latency);
        double failedShare = recent.map(latency -> Math.min(1, latency.failures() / latency.requests()))
                .orElse(0.0);
        if (failedShare >= MIN_FAILED_SHARE) {
            return YES.because(String.format(Locale.ROOT, "%.1f %% of the requests fail.", failedShare * 100));
        }
        if (hasServerFault()) {
            return POSSIBLY.because("A node is down, or nodes cannot reach each other.");
        }
        if (isHeldByCheck) {
            return POSSIBLY.because("A health check of this cluster is failing or recovering.");
        }
        if (hasWarning()) {
            return POSSIBLY.because("The current step has a warning.");
        }
        if (isSimulated()) {
            return NO.because("This run is simulated.");
        }
        return recent.map(this::assessLatency)
                .orElse(UNKNOWN.because(
                        "The run has not stopped them, but there is no measurement from the last 5 minutes."));
    }

    private TriageAnswer assessLatency(ClientLatency latency) {
        ClientLatency first = baseline.map(LatencySample::latency).orElse(latency);
        String figures = String.format(
                Locale.ROOT,
                "%.0f requests a second with a p99 of %d ms, against %.0f and %d ms at the start.",
                latency.requests(),
                latency.p99().toMillis(),
                first.requests(),
                first.p99().toMillis());
        boolean isSlow = latency.p99().compareTo(MIN_SLOW_P99) > 0
                && latency.p99().compareTo(first.p99().multipliedBy(2)) > 0;
        return isSlow || latency.requests() < first.requests() / 10
                ? POSSIBLY.because("The nodes serve " + figures)
                : NO.because("The nodes serve " + figures + " They do not see clients that cannot connect.");
    }

    public TriageAnswer assessData() {
        if (hasServerFault()) {
            return POSSIBLY.because("New writes reach fewer replicas until all nodes are connected again.");
        }
        if (hasWarning()) {
            return POSSIBLY.because("The current step has a warning.");
        }
        if (listObjections().anyMatch(StepObjection::isLoss)) {
            return POSSIBLY.because(
                    "A guard has stopped a step that could lose data. Do not override it, and keep all nodes running.");
        }
        if (hasDrift) {
            return POSSIBLY.because("The cluster was changed outside the run.");
        }
        if (Waiver.listIn(notes).stream().anyMatch(waiver -> waiver.objection().isLoss())) {
            return POSSIBLY.because("An operator has accepted a loss in this run: see its evidence.");
        }
        if (state instanceof RunState.NeedsAttention attention && attention.isRestored()) {
            return UNKNOWN.because("Convoy's database was restored, so the cluster may be ahead of the run's record.");
        }
        if (!NetworkStatus.listConfirmed(notes).isEmpty()) {
            return UNKNOWN.because("Convoy cannot reach the cluster.");
        }
        if (!state.isDriven() && isInUninterruptibleStep()) {
            return POSSIBLY.because("The run has stopped within a step that should not be interrupted.");
        }
        if (!state.isDriven() && hasPassed(Flag.RELIES_ON_MIRROR)) {
            return UNKNOWN.because("Convoy does not watch MirrorMaker while the run is stopped.");
        }
        return NO.because("No check reports a risk. "
                + (state.direction() == RunState.Direction.BACK
                        ? "The run is being rolled back."
                        : hasPassed(Flag.POINT_OF_NO_RETURN)
                                ? "The run has passed its point of no return."
                                : "The run can still be rolled back."));
    }

    public TriageAnswer assessWaiting() {
        TriageVerdict clients = assessClients().verdict();
        if (clients == YES) {
            return NO.because("Clients are affected now.");
        }
        if (hasServerFault()) {
            return NO.because("The cluster has lost redundancy.");
        }
        if (assessData().verdict() != NO) {
            return POSSIBLY.because("First rule out the risk to the data.");
        }
        String freeze = outline().isFrozenBefore(state.step())
                ? " Jobs that drop or truncate tables may have to wait meanwhile."
                : "";
        return clients == NO
                ? YES.because("Waiting delays the move, and the clusters behind it." + freeze)
                : POSSIBLY.because("It can if your own monitoring shows healthy clients." + freeze);
    }

    private boolean areClientsDown() {
        return ClientDowntime.findAt(steps.stream().map(StepReport::planned).toList(), state.step())
                .filter(downtime -> downtime.isUnderWay(
                        state.step(), state.direction(), currentStep().attempts()))
                .isPresent();
    }

    private boolean hasServerFault() {
        return NetworkStatus.listConfirmed(notes).stream()
                .anyMatch(sighting -> sighting.fault().kind() != NetworkFault.Kind.CONVOY_CUT_OFF);
    }

    private boolean isInUninterruptibleStep() {
        return findLastAttempt().isPresent()
                && !state.direction()
                        .selectStep(currentStep().planned())
                        .map(Step::canBeInterrupted)
                        .orElse(true);
    }

    private boolean hasWarning() {
        return findLastAttempt()
                .flatMap(Attempt::progress)
                .filter(RunWatchers::hasWarning)
                .isPresent();
    }

    private Stream<StepObjection> listObjections() {
        return findLastAttempt()
                .flatMap(Attempt::progress)
                .flatMap(Progress::request)
                .flatMap(OperatorRequest::objections)
                .orElse(List.of())
                .stream();
    }

    private Optional<Attempt> findLastAttempt() {
        return currentStep().attempts().stream()
                .filter(attempt -> attempt.direction() == state.direction())
                .reduce((earlier, later) -> later);
    }

    private boolean isSimulated() {
        return steps.stream().anyMatch(step -> step.planned().apply() instanceof GeneralStep.Pretend);
    }

    private boolean hasPassed(Flag flag) {
        return outline().hasBefore(flag, state.step());
    }

    private PlanOutline outline() {
        return PlanOutline.of(steps.stream().map(StepReport::planned).toList());
    }

    private StepReport currentStep() {
        return steps.get(state.step());
    }
}
