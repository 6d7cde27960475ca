package io.convoy.migration.execution.condition;

/** The conditions with which the program withholds a step. */
public enum ScheduleCode implements ConditionCode {
    HELD(Effect.WAIT, Concern.SCHEDULE, "Review the hold", "The run continues when the hold has ended or is released."),
    ;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Definition definition;

    ScheduleCode(Effect effect, Concern concern, String title, String remedy) {
        this.definition = new Definition(effect, concern, title, remedy);
    }

    @Override
    public Definition definition() {
        return definition;
    }
}
