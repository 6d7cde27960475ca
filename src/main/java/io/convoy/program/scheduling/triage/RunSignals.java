package io.convoy.program.scheduling.triage;

import static io.convoy.program.scheduling.triage.Triage.TriageVerdict.NO;
import static io.convoy.program.scheduling.triage.Triage.TriageVerdict.POSSIBLY;
import static io.convoy.program.scheduling.triage.Triage.TriageVerdict.UNKNOWN;
import static io.convoy.program.scheduling.triage.Triage.TriageVerdict.YES;

import io.convoy.common.base.Texts;
import io.convoy.migration.execution.condition.Concern;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.Effect;
import io.convoy.migration.execution.condition.MonitorCode;
import io.convoy.migration.execution.condition.RunConditions;
import io.convoy.migration.execution.notes.FollowUp;
import io.convoy.migration.execution.notes.NetworkStatus;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.FollowUpPlans;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.PlanOutline;
import io.convoy.migration.plan.model.StepTrait;
import io.convoy.program.scheduling.triage.Triage.TriageAnswer;
import io.convoy.program.scheduling.triage.Triage.TriageVerdict;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A run's conditions for one reader, and the answers that follow from them. In each answer, the first rule that applies wins. */
public final class RunSignals {

    private static final Duration MAX_WATCHER_AGE = Duration.ofMinutes(10);
    private static final int MAX_REASON_LENGTH = 200;

    private final RunFacts facts;
    private final List<Condition> conditions;
    private final boolean haveServersPassed;

    RunSignals(RunFacts facts, Condition.Audience reader) {
        this.facts = facts;
        this.conditions = VisibleConditions.list(facts.run(), facts.notes(), facts.deriveConditions(), reader).stream()
                .filter(condition -> !facts.isAnswered(condition))
                .map(facts::limitConcern)
                .toList();
        this.haveServersPassed = NetworkStatus.hasPassedRecently(facts.notes(), facts.now());
    }

    /** Returns the conditions, the most urgent first. */
    public List<Condition> conditions() {
        return conditions;
    }

    public Instant now() {
        return facts.now();
    }

    public TriageAnswer assessClients() {
        return answerIfAny(
                        YES,
                        condition -> condition.concern().includesClients()
                                && condition.certainty() == Condition.Certainty.OBSERVED)
                .or(() -> answerIfAny(POSSIBLY, condition -> condition.concern().includesClients()))
                .or(this::answerIfUnobserved)
                .or(this::answerIfStopIsForgotten)
                .or(this::answerIfMoveIsForgotten)
                .or(() -> facts.latency()
                        .map(trend -> NO.because(trend.describe() + " They do not see clients that cannot connect.")))
                .orElse(UNKNOWN.because(
                        "The run has not stopped them, but there is no measurement from the last 5 minutes."));
    }

    public TriageAnswer assessData() {
        return answerIfAny(POSSIBLY, condition -> condition.concern().includesData())
                .or(this::answerIfUnobserved)
                .or(this::answerIfMoveIsForgotten)
                .orElseGet(() -> NO.because("No check reports a risk. " + describeWayBack()));
    }

    public TriageAnswer assessWaiting() {
        TriageVerdict clients = assessClients().verdict();
        if (clients == YES) {
            return NO.because("Clients are affected now.");
        }
        if (facts.areClientsDown() || conditions.stream().anyMatch(Condition::asksToStartClients)) {
            return NO.because("Clients may be stopped.");
        }
        if (conditions.stream().anyMatch(condition -> condition.hasCode(MonitorCode.CLIENTS_STARVING))) {
            return NO.because("Consumers that have moved may get no records.");
        }
        if (conditions.stream().anyMatch(condition -> condition.concern() == Concern.CLIENTS_AND_DATA)) {
            return NO.because(
                    "Convoy has measured no harm, but harm to clients and data is possible until this is corrected.");
        }
        if (conditions.stream()
                .anyMatch(condition -> condition.concern().includesData() && condition.effect() != Effect.WAIT)) {
            return POSSIBLY.because("First rule out the risk to the data.");
        }
        TriageAnswer data = assessData();
        if (data.verdict() != NO) {
            return POSSIBLY.because(
                    (data.verdict() == UNKNOWN ? "Convoy cannot tell. " : "Convoy is still working on it. ")
                            + data.reason());
        }
        String freeze = outline().isFrozenBefore(facts.state().step())
                ? " Jobs that drop or truncate tables may have to wait meanwhile."
                : "";
        return clients == NO
                ? YES.because("Waiting delays the move, and the clusters behind it." + freeze)
                : POSSIBLY.because("It can if your own monitoring shows healthy clients." + freeze);
    }

    /**
     * No cluster shows a stopped client, and the run or its rollback may have stopped some after the backup. A run that
     * continues from a later step never asks to start them, so the doubt lasts until it ends.
     */
    private Optional<TriageAnswer> answerIfStopIsForgotten() {
        boolean stopsClients = !outline().downtimes().isEmpty() || outline().has(StepTrait.Flag.MOVES_APPLICATIONS);
        return stopsClients && !facts.notes().isComplete()
                ? Optional.of(UNKNOWN.because(describeGap() + ", and does not know whether they were stopped."))
                : Optional.empty();
    }

    /** The checks cover the servers of the recorded step. Only from the first client gate on are those all that clients may use. */
    private Optional<TriageAnswer> answerIfMoveIsForgotten() {
        return !facts.notes().isComplete()
                        && !outline()
                                .hasBefore(
                                        StepTrait.Flag.ASKS_CLIENTS,
                                        facts.state().step() + 1)
                ? Optional.of(
                        UNKNOWN.because(describeGap() + ", and clients may use new nodes that it does not check."))
                : Optional.empty();
    }

    private String describeGap() {
        return FollowUp.existsIn(facts.notes())
                ? "The run follows an abandoned one"
                : "The run was restored from a backup";
    }

    private Optional<TriageAnswer> answerIfUnobserved() {
        return answerIfAny(UNKNOWN, condition -> condition.concern() == Concern.UNKNOWN)
                .or(() -> {
                    if (facts.listPlannedSteps().stream()
                            .anyMatch(step -> step.apply() instanceof GeneralStep.Pretend)) {
                        return Optional.of(NO.because("This run is simulated."));
                    }
                    if (!haveServersPassed) {
                        return Optional.of(UNKNOWN.because("No check of the servers has passed in the last minute."));
                    }
                    return isWatched()
                            ? Optional.empty()
                            : Optional.of(
                                    UNKNOWN.because("The run's checks have not reported in the last 10 minutes."));
                });
    }

    private Optional<TriageAnswer> answerIfAny(TriageVerdict verdict, Predicate<Condition> isRelevant) {
        List<Condition> found = conditions.stream().filter(isRelevant).toList();
        return found.stream()
                .findFirst()
                .map(first -> Texts.fitWidth(
                        first.text().lines().findFirst().orElse(first.code()).replaceFirst("\\.$", ""),
                        MAX_REASON_LENGTH))
                .map(text ->
                        verdict.because(text + (found.size() == 1 ? "." : " (and " + (found.size() - 1) + " more).")));
    }

    private boolean isWatched() {
        return facts.run()
                .conditions()
                .findReport(RunConditions.Source.WATCHERS)
                .filter(report -> now().isBefore(report.observedAt().plus(MAX_WATCHER_AGE)))
                .isPresent();
    }

    private String describeWayBack() {
        if (FollowUp.existsIn(facts.notes())) {
            return FollowUpPlans.NO_ROLLBACK;
        }
        if (facts.state().direction() == RunState.Direction.BACK) {
            return "The run is being rolled back.";
        }
        return outline()
                        .hasBefore(
                                StepTrait.Flag.POINT_OF_NO_RETURN, facts.state().step())
                ? "The run has passed its point of no return."
                : "The run can still be rolled back.";
    }

    private PlanOutline outline() {
        return PlanOutline.of(facts.listPlannedSteps());
    }
}
