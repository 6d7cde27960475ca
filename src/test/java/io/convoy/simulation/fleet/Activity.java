package io.convoy.simulation.fleet;

import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.ScheduleCode;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepTrait;
import io.convoy.simulation.SimulatedConvoy;
import java.util.List;
import java.util.Locale;

/** What a run's time is spent on. */
enum Activity {
    COPYING,
    CHECKING,
    OTHER_WORK,
    QUIET_TIME,
    PEOPLE,
    CLOSED_WINDOWS,
    LIMITS;

    /** Classifies the time until the next poll. A night in which a question is open counts for people. */
    static Activity of(SimulatedConvoy convoy, boolean wasCalled, boolean awaitsTeam) {
        if (awaitsTeam || !convoy.state().isDriven()) {
            return PEOPLE;
        }
        List<Condition> conditions =
                wasCalled ? List.of() : convoy.run().conditions().list();
        if (conditions.stream().anyMatch(condition -> condition.hasCode(ScheduleCode.WINDOW_CLOSED))) {
            return CLOSED_WINDOWS;
        }
        if (conditions.stream().anyMatch(condition -> condition.hasCode(ScheduleCode.LIMIT_REACHED))) {
            return LIMITS;
        }
        return convoy.position().findCurrentStep().map(Activity::ofStep).orElse(OTHER_WORK);
    }

    private static Activity ofStep(Step step) {
        if (step.isWatch() || step instanceof GeneralStep.PointOfNoReturn) {
            return QUIET_TIME;
        }
        if (step.traits().has(StepTrait.Flag.COPIES_DATA)) {
            return COPYING;
        }
        return step.traits().has(StepTrait.Flag.VERIFIES) || step.waitsForOperator() ? CHECKING : OTHER_WORK;
    }

    boolean isConvoysOwn() {
        return this != PEOPLE && this != CLOSED_WINDOWS && this != LIMITS;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
