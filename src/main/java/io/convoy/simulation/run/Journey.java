package io.convoy.simulation.run;

import io.convoy.execution.run.RunState;
import io.convoy.program.model.Member;
import java.util.UUID;

/** The mutable state of one run in a simulation. */
public final class Journey {

    /** The state of the work of the current step. */
    enum Work {
        NONE,
        UNDER_WAY,
        COMPLETE,
        FAILED
    }

    public final Member member;
    final StepSchedule course;
    final int number;
    public final UUID id;
    private final int[] attempts;
    private final int[] attemptsBack;
    private RunState state = new RunState.Pending();
    private Work work = Work.NONE;
    private boolean started;

    /**
     * Creates a pending run.
     *
     * @param runNumber the one-based number among the cluster's runs; 0 for a run that started before the simulation
     */
    Journey(Member member, StepSchedule course, int number, UUID id) {
        this.member = member;
        this.course = course;
        this.number = number;
        this.id = id;
        this.attempts = new int[course.legs().size()];
        this.attemptsBack = new int[attempts.length];
    }

    public RunState state() {
        return state;
    }

    Work work() {
        return work;
    }

    void work(Work next) {
        work = next;
    }

    /** Returns the run's state as an active one. A pending run counts as being at its schedule's current step. */
    RunState.Active active() {
        return state instanceof RunState.Pending pending ? standing(pending) : (RunState.Active) state;
    }

    private RunState.Active standing(RunState.Pending pending) {
        return course.at() == 0 ? pending.started() : RunState.inProgressAt(course.at(), RunState.Direction.FORWARD);
    }

    void moveTo(RunState next) {
        state = next;
    }

    int step() {
        return active().step();
    }

    public Leg leg() {
        return course.legs().get(step());
    }

    public boolean isBack() {
        return active().direction() == RunState.Direction.BACK;
    }

    boolean isFirstStep() {
        return !started;
    }

    /** Returns the number of the current attempt at the current step and direction. */
    public int attempt() {
        return (isBack() ? attemptsBack : attempts)[step()];
    }

    void begin() {
        state = active().resume();
        work = Work.UNDER_WAY;
        started = true;
        (isBack() ? attemptsBack : attempts)[step()]++;
    }

    RunState completed() {
        return active().stepCompleted(course.legs().size());
    }

    boolean isPastReturn() {
        for (int step = 0; step < attempts.length; step++) {
            boolean begun = attempts[step] > 0 || step < course.at();
            if (begun && course.legs().get(step).passesReturn()) {
                return true;
            }
        }
        return false;
    }
}
