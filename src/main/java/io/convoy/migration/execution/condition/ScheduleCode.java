package io.convoy.migration.execution.condition;

/** The conditions with which the program withholds a step. */
public enum ScheduleCode implements ConditionCode {
    AMENDMENT_PENDING(
            Effect.NEED_PERSON,
            Concern.SCHEDULE,
            "Review the amendment",
            "Read it with `convoy amend`, and have it approved or declined."),

    CONTROL_UNMET(
            Effect.NEED_PERSON,
            Concern.SCHEDULE,
            "Meet the readiness controls",
            "Have the control's owner confirm it. The run then continues by itself."),

    CUTOVER_DATE_AHEAD(
            Effect.WAIT, Concern.SCHEDULE, "Wait for the agreed cutover", "The run continues on the agreed date."),

    HEALTH_CHECK_FAILING(
            Effect.WAIT,
            Concern.CLIENTS,
            "Check the applications",
            "Find out why the health check fails, and roll back if the move is the cause. The run continues when the check has recovered."),

    HELD(Effect.WAIT, Concern.SCHEDULE, "Review the hold", "The run continues when the hold has ended or is released."),

    LIMIT_REACHED(
            Effect.WAIT,
            Concern.SCHEDULE,
            "Review the limits",
            "The run continues when other clusters have freed the limit, or when it is raised."),

    PAUSE_PENDING(
            Effect.WAIT,
            Concern.SCHEDULE,
            "Wait for the pause",
            "The run pauses when its stopped clients run again and its new leaders have been checked."),

    PLAN_UNREADABLE(
            Effect.NEED_PERSON,
            Concern.UNKNOWN,
            "Restore the plan",
            "Correct the problem that `convoy status` shows. The run then continues by itself."),

    WINDOW_CLOSED(
            Effect.WAIT,
            Concern.SCHEDULE,
            "Review the windows",
            "The run continues in the next window that is long enough. Add one if none is planned."),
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
