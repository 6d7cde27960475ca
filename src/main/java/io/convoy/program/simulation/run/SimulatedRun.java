package io.convoy.program.simulation.run;

import io.convoy.migration.execution.run.ClientDowntime;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.PlanOutline;
import io.convoy.migration.plan.model.WorkInFlight;
import io.convoy.program.rules.admission.WithholdReason;
import io.convoy.program.rules.estimate.EstimatedStep;
import io.convoy.program.rules.model.ProgramMember;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The mutable state of one run in a simulation. A run is one execution of a cluster's migration steps, forwards or as a
 * rollback.
 */
public final class SimulatedRun {

    /** The execution state of the run's current step. */
    enum WorkState {
        NONE,
        /** An event will end the current wait or stretch of work. */
        UNDER_WAY,
        /** The step has begun, and continues or ends at its next poll. */
        AWAITS_POLL
    }

    /** The cluster that the run migrates. */
    public final ProgramMember member;

    final StepSchedule schedule;
    final int runNumber;
    public final UUID id;
    private final int[] forwardAttempts;
    private final int[] undoAttempts;
    private RunState state = new RunState.Pending();
    private WorkState workState = WorkState.NONE;
    // stepIndex and rollingBack cache values of state, because a simulation reads them several times for every event.
    private int stepIndex;
    private boolean rollingBack;
    private boolean started;
    private final int cutoverIndex;
    private Optional<WithholdReason> withholdReason = Optional.empty();
    /**
     * The epoch second at which the simulator will next check whether this waiting run may continue. It prevents
     * scheduling the same check twice.
     */
    long retrySecond = Long.MIN_VALUE;

    /** Whether the run's wave was paused during a client downtime, so that the run pauses after it. */
    boolean isPausePending;

    /** The work that the current attempt has left. */
    long remainingSeconds;

    boolean isAttemptFailing;

    private final @Nullable Instant[] stepStarts;

    private int lastCompletedIndex;

    /**
     * Creates a pending run.
     *
     * @param runNumber the one-based number among the cluster's runs; 0 for a run that started before the simulation
     */
    SimulatedRun(ProgramMember member, StepSchedule schedule, int runNumber, UUID id) {
        this.member = member;
        this.schedule = schedule;
        this.runNumber = runNumber;
        this.id = id;
        this.stepIndex = schedule.currentIndex();
        this.lastCompletedIndex = stepIndex - 1;
        this.cutoverIndex = PlanOutline.findCutover(
                        schedule.steps(), EstimatedStep::phase, EstimatedStep::passesPointOfNoReturn)
                .orElse(-1);
        this.forwardAttempts = new int[schedule.steps().size()];
        this.stepStarts = new Instant[forwardAttempts.length];
        this.undoAttempts = new int[forwardAttempts.length];
    }

    public RunState state() {
        return state;
    }

    /** Returns why a scheduling rule keeps the run from continuing, or empty if none does. */
    Optional<WithholdReason> withholdReason() {
        return withholdReason;
    }

    void setWithholdReason(Optional<WithholdReason> reason) {
        withholdReason = reason;
    }

    /** Returns whether the cutover begins with the current step. */
    public boolean isAtCutover() {
        return stepIndex() == cutoverIndex && !isRollingBack();
    }

    WorkState workState() {
        return workState;
    }

    void setWorkState(WorkState next) {
        workState = next;
    }

    /**
     * Returns the run's state as a {@code RunState.Active}, which has a current step and a direction. A run that is
     * still pending is treated as being at the step that {@code schedule} marks as current.
     */
    RunState.Active activeState() {
        return state instanceof RunState.Pending pending ? initialState(pending) : (RunState.Active) state;
    }

    private RunState.Active initialState(RunState.Pending pending) {
        return schedule.currentIndex() == 0
                ? pending.started()
                : RunState.inProgressAt(schedule.currentIndex(), RunState.Direction.FORWARD);
    }

    void setState(RunState next) {
        state = next;
        if (next instanceof RunState.Active active) {
            stepIndex = active.step();
            rollingBack = active.direction() == RunState.Direction.BACK;
        }
    }

    int stepIndex() {
        return stepIndex;
    }

    public EstimatedStep currentStep() {
        return schedule.steps().get(stepIndex());
    }

    public boolean isRollingBack() {
        return rollingBack;
    }

    /** Returns whether no attempt at any step of this run has begun in the simulation yet. */
    boolean isFirstStep() {
        return !started;
    }

    /**
     * Returns how many times the current step has been attempted. Attempts to apply it and attempts to undo it are
     * counted separately.
     */
    public int attempt() {
        return (isRollingBack() ? undoAttempts : forwardAttempts)[stepIndex()];
    }

    /** Returns a key for random draws that differs between attempts and between a cluster's runs. */
    int occurrence() {
        return runNumber * 1000 + attempt();
    }

    /** Returns when the current step's question was asked. One from before the simulation counts from the first known step. */
    Instant findQuestionTime() {
        for (int index = currentStep().earlyStart().orElse(stepIndex); ; index++) {
            Instant start = stepStarts[index];
            if (start != null) {
                return start;
            }
        }
    }

    /** An early question follows the move of the clients, not the request for it. */
    void recordAnswer(Instant at) {
        stepStarts[stepIndex] = at;
    }

    void beginAttempt(Instant at) {
        stepStarts[stepIndex] = at;
        state = activeState().resume();
        workState = WorkState.UNDER_WAY;
        started = true;
        (isRollingBack() ? undoAttempts : forwardAttempts)[stepIndex()]++;
    }

    /** Records that the current step or its undo is done, and returns the state that follows. */
    RunState completeStep() {
        lastCompletedIndex = Math.max(lastCompletedIndex, rollingBack ? -1 : stepIndex);
        return activeState().stepCompleted(schedule.steps().size());
    }

    /** The wind-down of a handler is left out, because it is short. */
    WorkInFlight workInFlight() {
        if (areClientsDown()) {
            return WorkInFlight.STOPPED_CLIENTS;
        }
        return workState == WorkState.NONE ? WorkInFlight.NONE : currentStep().inFlight();
    }

    boolean areClientsDown() {
        Optional<ClientDowntime> downtime = currentStep().downtime();
        return downtime.isPresent()
                && downtime.get()
                        .isUnderWay(
                                stepIndex,
                                rollingBack ? RunState.Direction.BACK : RunState.Direction.FORWARD,
                                attempt() > 0,
                                lastCompletedIndex >= stepIndex);
    }

    public String stepName(int index) {
        return schedule.steps().get(index).name();
    }

    boolean isPastPointOfNoReturn() {
        for (int index = 0; index < forwardAttempts.length; index++) {
            boolean begun = forwardAttempts[index] > 0 || index < schedule.currentIndex();
            if (begun && schedule.steps().get(index).passesPointOfNoReturn()) {
                return true;
            }
        }
        return false;
    }
}
