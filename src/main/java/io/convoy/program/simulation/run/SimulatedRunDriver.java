package io.convoy.program.simulation.run;

import io.convoy.common.base.Actor;
import io.convoy.migration.execution.run.InterruptionCause;
import io.convoy.migration.execution.run.PollMode;
import io.convoy.migration.execution.run.RunState;
import io.convoy.program.rules.admission.ClusterProgress;
import io.convoy.program.rules.admission.NextStep;
import io.convoy.program.rules.admission.Phase;
import io.convoy.program.rules.admission.StepAdmission;
import io.convoy.program.rules.admission.WithholdReason;
import io.convoy.program.rules.estimate.EstimatedStep;
import io.convoy.program.rules.model.ProgramMember;
import io.convoy.program.rules.windows.WorkingDays;
import io.convoy.program.simulation.run.SimulatedRun.WorkState;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Advances simulated runs from step to step, as far as {@link StepAdmission} allows.
 *
 * <p>A run is withheld while a hold, a closed maintenance window or a concurrency limit keeps it from continuing. It is
 * driven ({@code isDriven()}) if it continues without an operator's command. {@code member.place()} is the cluster's
 * index in the program's roster.
 *
 * <p>Each random draw is keyed by an {@code occurrence} number. The factors 1000 and 100 pack the run number, step
 * index and attempt into that key, so that a repeated attempt gets a new draw.
 */
public final class SimulatedRunDriver {

    public static final Actor SIMULATED_OPERATOR = new Actor("simulated-operator");

    /** Beyond this time, work is not divided among windows any more, so that an absurd rate cannot make a simulation endless. */
    private static final Duration HORIZON = Duration.ofDays(3650);

    private final Instant horizon;
    private final EventQueue eventQueue;
    private final SimulationState simulationState;
    private final SimulationRandom simulationRandom;
    private final SimulationListener listener;
    /**
     * The waiting runs to check again whenever the simulation's state changes. A run that only waits for a known time,
     * such as the opening of a window, is not in this set, because a scheduled event wakes it.
     */
    private final Set<SimulatedRun> withheldRuns = new LinkedHashSet<>();

    SimulatedRunDriver(
            EventQueue eventQueue,
            SimulationState simulationState,
            SimulationRandom simulationRandom,
            SimulationListener listener) {

        this.eventQueue = eventQueue;
        this.horizon = eventQueue.now().plus(HORIZON);
        this.simulationState = simulationState;
        this.simulationRandom = simulationRandom;
        this.listener = listener;
    }

    /** Continues a run that started before the simulation. */
    void adoptRunInProgress(SimulatedRun run) {
        if (simulationState.progressOf(run.member).needsAttention()) {
            run.setState(run.activeState().needsAttention("It needed attention when the simulation began"));
            scheduleOperatorReaction(run);
        } else if (run.schedule.hasBegunCurrentStep()) {
            Instant begunAt = eventQueue.now().minus(run.schedule.elapsed());
            run.beginAttempt(begunAt);
            startAttempt(run, begunAt);
        } else {
            // The step may still have to wait, for example for a window or an agreed date.
            advance(run);
        }
    }

    /**
     * Starts the run's next step, or continues or ends the current one. If {@code StepAdmission} does
     * not allow that now, for example outside a maintenance window, the run waits.
     */
    void advance(SimulatedRun run) {
        if (run.withholdReason().isPresent()) {
            withheldRuns.remove(run);
            run.setWithholdReason(Optional.empty());
        }
        if (run.isPausePending) {
            pauseRun(run);
        }
        if (!run.state().isDriven() || run.workState() == WorkState.UNDER_WAY) {
            return;
        }
        Optional<WithholdReason> withholdReason = findWithholdReason(run);
        if (withholdReason.isPresent()) {
            withholdRun(run, withholdReason.get());
        } else if (run.workState() == WorkState.NONE) {
            beginStep(run);
        } else if (run.remainingSeconds > 0) {
            continueWork(run);
        } else {
            endStep(run);
        }
    }

    /** Tries again to advance every run that is waiting for a concurrency limit or the end of a hold. */
    void retryWithheldRuns() {
        if (!withheldRuns.isEmpty()) {
            List.copyOf(withheldRuns).forEach(this::advance);
        }
    }

    void pauseRun(SimulatedRun run) {
        boolean canPause = run.state().isDriven() || run.state() instanceof RunState.NeedsAttention;
        run.isPausePending = run.state().isDriven()
                && InterruptionCause.WAVE_PAUSE.selectMode(run.workInFlight()) == PollMode.WIND_DOWN;
        if (canPause && !run.isPausePending) {
            changeState(run, run.activeState().paused("Paused with its wave"), Actor.CONVOY);
            setNeedsAttention(run, false);
        }
    }

    void resumeRun(SimulatedRun run) {
        run.isPausePending = false;
        if (run.state() instanceof RunState.Paused paused) {
            changeState(run, paused.resume(), SIMULATED_OPERATOR);
            advance(run);
        }
    }

    private Optional<WithholdReason> findWithholdReason(SimulatedRun run) {
        EstimatedStep step = run.currentStep();
        boolean begun = run.workState() != WorkState.NONE;
        NextStep nextStep = new NextStep(
                step.interruptible(),
                begun,
                simulationRandom.p90Duration(step.expected()),
                run.isRollingBack(),
                run.isAtCutover() && run.attempt() == 0,
                step.isCopyStep());
        if (step.downtime().isPresent()) {
            nextStep = nextStep.inDowntime(
                    run.areClientsDown(),
                    simulationRandom.p90Duration(step.downtime().get().expected()));
        }
        boolean passesPointOfNoReturn = step.passesPointOfNoReturn()
                && !begun
                && !run.isRollingBack()
                && !simulationState.progressOf(run.member).pastPointOfNoReturn();
        Optional<WithholdReason> reason = StepAdmission.findReasonToRest(
                run.member, simulationState.holds(), nextStep, run.workInFlight(), eventQueue.now());
        return reason.isEmpty() && passesPointOfNoReturn
                ? simulationState.admission().checkPointOfNoReturnLimits(run.member)
                : reason;
    }

    private void withholdRun(SimulatedRun run, WithholdReason withholdReason) {
        Instant now = eventQueue.now();
        Instant release = withholdReason.releaseTime().orElse(now);
        boolean waitsOnlyForTime = withholdReason instanceof WithholdReason.Closed
                || withholdReason instanceof WithholdReason.AgreedCutoverAhead;
        listener.onTimeUse(
                now, run, withholdReason instanceof WithholdReason.Closed ? TimeUse.CLOSED_WINDOWS : TimeUse.WITHHELD);
        run.setWithholdReason(Optional.of(withholdReason));
        run.setState(run.activeState().waits(release, withholdReason.kind()));
        if (!waitsOnlyForTime || !release.isAfter(now)) {
            withheldRuns.add(run);
        }
        long releaseSecond = EventQueue.ceilToEpochSecond(release);
        if (release.isAfter(now) && releaseSecond != run.retrySecond) {
            run.retrySecond = releaseSecond;
            eventQueue.scheduleAt(releaseSecond, () -> retryIfWithheld(run));
        }
    }

    private void retryIfWithheld(SimulatedRun run) {
        if (run.withholdReason().isPresent()) {
            advance(run);
        }
    }

    private void beginStep(SimulatedRun run) {
        if (run.isFirstStep()) {
            listener.onRunAction(eventQueue.now(), run, "run.started", Actor.CONVOY);
        }
        run.beginAttempt(eventQueue.now());
        listener.onRunAction(eventQueue.now(), run, "step.begun", Actor.CONVOY);
        if (run.currentStep().passesPointOfNoReturn() && !run.isRollingBack()) {
            simulationState.markPastPointOfNoReturn(run.member);
        }
        startAttempt(run, eventQueue.now());
    }

    /** Draws an attempt, and schedules the end of its waits. An attempt from before the simulation has done part of its work. */
    private void startAttempt(SimulatedRun run, Instant begunAt) {
        Instant now = eventQueue.now();
        EstimatedStep step = run.currentStep();
        if (run.isRollingBack()) {
            run.remainingSeconds = simulationRandom.undoSeconds(step);
            run.isAttemptFailing = false;
            continueWork(run);
            return;
        }
        Instant answeredAt = step.time().asksPeople() ? drawAnswer(run, begunAt) : begunAt;
        run.recordAnswer(answeredAt);
        Instant workStart = answeredAt.plus(step.time().delay());
        SimulationRandom.AttemptDraw draw = simulationRandom.drawAttempt(
                run,
                workStart.isBefore(now)
                        ? run.member.openFor(step.isCopyStep()).measure(workStart, now)
                        : Duration.ZERO);
        run.remainingSeconds = draw.seconds();
        run.isAttemptFailing = draw.fails();
        if (workStart.equals(now) && begunAt.equals(now)) {
            continueWork(run);
            return;
        }
        listener.onTimeUse(now, run, TimeUse.PEOPLE);
        listener.onTimeUse(
                answeredAt.isAfter(now) ? answeredAt : now,
                run,
                step.isQuietTime() ? TimeUse.QUIET_TIME : TimeUse.OTHER_WORK);
        eventQueue.scheduleAt(EventQueue.ceilToEpochSecond(workStart), () -> poll(run));
    }

    /** A step that has not ended shows that people had not acted one quiet time ago. */
    private Instant drawAnswer(SimulatedRun run, Instant begunAt) {
        WorkingDays days = run.member.open().workingDays();
        Duration waited = days.measure(
                begunAt, eventQueue.now().minus(run.currentStep().time().delay()));
        Instant answeredAt = days.add(run.findQuestionTime(), simulationRandom.drawAnswerTime(run, waited));
        return answeredAt.isAfter(begunAt) ? answeredAt : begunAt;
    }

    /** Works until the step is done or its window closes. The next poll decides whether the run then rests. */
    private void continueWork(SimulatedRun run) {
        Instant now = eventQueue.now();
        Instant closing = now.isBefore(horizon)
                ? run.member
                        .openFor(run.currentStep().isCopyStep())
                        .closesAt(now)
                        .orElse(Instant.MAX)
                : Instant.MAX;
        long seconds = Math.min(run.remainingSeconds, Math.max(1, closing.getEpochSecond() - now.getEpochSecond()));
        run.remainingSeconds -= seconds;
        run.setWorkState(WorkState.UNDER_WAY);
        listener.onTimeUse(now, run, TimeUse.ofWork(run.currentStep().time()));
        eventQueue.scheduleAfter(seconds, () -> poll(run));
    }

    private void poll(SimulatedRun run) {
        run.setWorkState(WorkState.AWAITS_POLL);
        advance(run);
    }

    private void endStep(SimulatedRun run) {
        if (run.isAttemptFailing) {
            listener.onRunAction(eventQueue.now(), run, "step.gave-up", Actor.CONVOY);
            run.setWorkState(WorkState.NONE);
            run.setState(run.activeState().needsAttention("Simulated failure"));
            setNeedsAttention(run, true);
            scheduleOperatorReaction(run);
            return;
        }
        RunState nextState = run.completeStep();
        String action = run.isRollingBack() ? "step.undone" : "step.done";
        listener.onRunAction(eventQueue.now(), run, nextState.isFinal() ? action + ".last" : action, Actor.CONVOY);
        run.setWorkState(WorkState.NONE);
        run.setState(nextState);
        if (nextState.isFinal()) {
            listener.onTimeUse(eventQueue.now(), run, TimeUse.SOAK);
            Phase phase = nextState instanceof RunState.Succeeded ? Phase.SUCCEEDED : Phase.ROLLED_BACK;
            simulationState.setProgress(run.member, ClusterProgress.of(phase, eventQueue.now()));
        } else {
            advance(run);
        }
    }

    /** Schedules the operator's decision about a failed run, after a random reaction time. */
    private void scheduleOperatorReaction(SimulatedRun run) {
        listener.onTimeUse(eventQueue.now(), run, TimeUse.PEOPLE);
        int occurrence = run.runNumber * 1000 + run.stepIndex() * 100 + run.attempt();
        long reactionSeconds = simulationRandom.drawReactionSeconds(run.member.place(), occurrence);
        eventQueue.scheduleAfter(reactionSeconds, () -> retryOrRollBack(run));
    }

    private void retryOrRollBack(SimulatedRun run) {
        if (!(run.state() instanceof RunState.NeedsAttention attention)) {
            return;
        }

        boolean rollsBack = !run.isPastPointOfNoReturn()
                && simulationRandom.drawRollbackDecision(run.member.place(), run.stepIndex(), run.occurrence());
        changeState(run, rollsBack ? attention.rollBack() : attention.resume(), SIMULATED_OPERATOR);
        setNeedsAttention(run, false);
        advance(run);
    }

    private void changeState(SimulatedRun run, RunState nextState, Actor actor) {
        run.setState(nextState);
        listener.onRunAction(eventQueue.now(), run, "run." + nextState.word().toLowerCase(Locale.ROOT), actor);
    }

    private void setNeedsAttention(SimulatedRun run, boolean needsAttention) {
        ProgramMember member = run.member;
        ClusterProgress progress = simulationState.progressOf(member);
        if (progress.needsAttention() != needsAttention) {
            simulationState.setProgress(
                    member,
                    new ClusterProgress(
                            progress.phase(),
                            progress.since(),
                            progress.pastPointOfNoReturn(),
                            needsAttention,
                            Optional.empty()));
        }
    }
}
