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
import io.convoy.program.rules.model.ProgramMember;
import io.convoy.program.simulation.run.SimulatedRun.WorkState;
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
            run.beginAttempt();
            scheduleStepEnd(run);
        } else {
            // The step may still have to wait, for example for a window or an agreed date.
            advance(run);
        }
    }

    /**
     * Starts the run's next step, or ends the step whose simulated duration has elapsed. If {@code StepAdmission} does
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
        SimulatedStep simulatedStep = run.currentStep();
        boolean begun = run.workState() != WorkState.NONE;
        NextStep nextStep = new NextStep(
                simulatedStep.interruptible(),
                begun,
                simulationRandom.p90Duration(simulatedStep.expected()),
                run.isRollingBack(),
                run.isAtCutover() && run.attempt() == 0);
        if (simulatedStep.downtime().isPresent()) {
            nextStep = nextStep.inDowntime(
                    run.areClientsDown(),
                    simulationRandom.p90Duration(simulatedStep.downtime().get().expected()));
        }
        boolean passesPointOfNoReturn = simulatedStep.passesPointOfNoReturn()
                && !begun
                && !run.isRollingBack()
                && !simulationState.progressOf(run.member).pastPointOfNoReturn();
        Optional<WithholdReason> reason = InterruptionCause.SCHEDULE.selectMode(run.workInFlight()) == PollMode.OBSERVE
                ? StepAdmission.findInterruption(run.member, simulationState.holds(), nextStep, eventQueue.now())
                : Optional.empty();
        return reason.isEmpty() && passesPointOfNoReturn
                ? simulationState.admission().checkPointOfNoReturnLimits(run.member)
                : reason;
    }

    private void withholdRun(SimulatedRun run, WithholdReason withholdReason) {
        Instant now = eventQueue.now();
        Instant release = withholdReason.releaseTime().orElse(now);
        boolean waitsOnlyForTime = withholdReason instanceof WithholdReason.Closed
                || withholdReason instanceof WithholdReason.AgreedCutoverAhead;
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
        run.beginAttempt();
        listener.onRunAction(eventQueue.now(), run, "step.begun", Actor.CONVOY);
        if (run.currentStep().passesPointOfNoReturn() && !run.isRollingBack()) {
            simulationState.markPastPointOfNoReturn(run.member);
        }
        scheduleStepEnd(run);
    }

    /**
     * Randomly draws the duration and result of the current step's attempt, and schedules its end. A run whose {@code
     * runNumber} is 0 started before the simulation, so the time that it has already spent in its current step is
     * deducted.
     */
    private void scheduleStepEnd(SimulatedRun run) {
        SimulatedStep simulatedStep = run.currentStep();
        if (run.isRollingBack()) {
            eventQueue.scheduleAfter(
                    simulationRandom.undoSeconds(simulatedStep), () -> onWorkEnded(run, WorkState.COMPLETE));
            return;
        }
        java.time.Duration elapsed = run.runNumber == 0 && run.stepIndex() == run.schedule.currentIndex()
                ? run.schedule.elapsed()
                : java.time.Duration.ZERO;
        int occurrence = run.runNumber * 1000 + run.attempt();
        SimulationRandom.AttemptDraw draw =
                simulationRandom.drawAttempt(run.member.place(), run.stepIndex(), occurrence, simulatedStep, elapsed);
        eventQueue.scheduleAfter(
                draw.seconds(), () -> onWorkEnded(run, draw.fails() ? WorkState.FAILED : WorkState.COMPLETE));
    }

    private void onWorkEnded(SimulatedRun run, WorkState workState) {
        run.setWorkState(workState);
        advance(run);
    }

    private void endStep(SimulatedRun run) {
        boolean failed = run.workState() == WorkState.FAILED;
        if (failed) {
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
            Phase phase = nextState instanceof RunState.Succeeded ? Phase.SUCCEEDED : Phase.ROLLED_BACK;
            simulationState.setProgress(run.member, ClusterProgress.of(phase, eventQueue.now()));
        } else {
            advance(run);
        }
    }

    /** Schedules the operator's decision about a failed run, after a random reaction time. */
    private void scheduleOperatorReaction(SimulatedRun run) {
        int occurrence = run.runNumber * 1000 + run.stepIndex() * 100 + run.attempt();
        long reactionSeconds = simulationRandom.drawReactionSeconds(run.member.place(), occurrence);
        eventQueue.scheduleAfter(reactionSeconds, () -> retryOrRollBack(run));
    }

    private void retryOrRollBack(SimulatedRun run) {
        if (!(run.state() instanceof RunState.NeedsAttention attention)) {
            return;
        }
        int occurrence = run.runNumber * 1000 + run.attempt();
        boolean rollsBack = !run.isPastPointOfNoReturn()
                && simulationRandom.drawRollbackDecision(run.member.place(), run.stepIndex(), occurrence);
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
