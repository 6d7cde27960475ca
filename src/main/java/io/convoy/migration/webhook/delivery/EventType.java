package io.convoy.migration.webhook.delivery;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The event types to which a webhook can subscribe, each with the audit actions that produce it. */
public enum EventType {
    RUN_STARTED("run.started"),
    RUN_PAUSED("run.paused"),
    RUN_NEEDS_ATTENTION("step.gave-up step.limit step.overdue run.needs_attention"),
    RUN_SUCCEEDED("step.done.last"),
    RUN_ROLLED_BACK("step.undone.last run.rolled_back"),
    RUN_ABANDONED("run.abandoned"),
    STEP_OVERRIDDEN("step.overridden step.loss-accepted step.waived"),
    STEP_DONE("step.done step.done.last"),
    STEP_FAILED("step.failed"),
    STEP_STALLED("step.stalled"),
    STEP_UNDONE("step.undone step.undone.last"),
    CLUSTER_CHANGED("cluster.changed"),
    WAVE_STARTED("wave.started"),
    WAVE_PAUSED("wave.paused"),
    WAVE_ABORTED("wave.aborted"),
    AUDIT_CHECKPOINT("audit.checkpoint"),
    // The following types were added later. Their names use new prefixes, so that existing subscriptions to patterns
    // such as run.* or step.* do not receive them.
    GATE_WAITING("gate.waiting"),
    ACTION_WAITING("action.waiting"),
    WAIT_ENDED("wait.ended"),
    PLAN_NEEDS_REVIEW("plan.made plan.approval-withdrawn"),
    PLAN_COMMENTED("plan.commented plan.comment-reopened"),
    HOLD_SET("hold.set"),
    HOLD_REMOVED("hold.removed"),
    CUTOVER_UPCOMING("cutover.upcoming"),
    FORECAST_SLIPPED("forecast.slipped"),
    DATES_CHANGED("dates.changed"),
    APPLICATION_ASKED("application.asked"),
    APPLICATION_ANSWERED("application.answered"),
    APPLICATION_DONE("application.proven application.accepted");

    /** The names of the audit log actions that produce this event, separated by spaces. */
    private final String auditActions;

    EventType(String auditActions) {
        this.auditActions = auditActions;
    }

    /**
     * Returns the event types that an action in the audit log produces. If it produces both a step event and a run
     * event, as the completion of a run's last step does, the step event comes first.
     */
    public static List<EventType> forAuditAction(String action) {
        return Arrays.stream(values())
                .filter(type -> List.of(type.auditActions.split(" ")).contains(action))
                .sorted((a, b) ->
                        Boolean.compare(b.name().startsWith("STEP"), a.name().startsWith("STEP")))
                .toList();
    }

    public static List<String> listWireNames() {
        return Arrays.stream(values()).map(EventType::wireName).toList();
    }

    /** Returns the name used in subscriptions and events, for example {@code run.needs-attention}. */
    public String wireName() {
        return name().toLowerCase(Locale.ROOT).replaceFirst("_", ".").replace('_', '-');
    }

    /**
     * Returns whether the pattern matches this type. A pattern is an exact name, {@code *}, or a prefix followed by
     * {@code .*}.
     */
    public boolean matches(String pattern) {
        boolean matchesPrefix =
                pattern.endsWith(".*") && wireName().startsWith(pattern.substring(0, pattern.length() - 1));
        return matchesPrefix || pattern.equals("*") || pattern.equals(wireName());
    }
}
