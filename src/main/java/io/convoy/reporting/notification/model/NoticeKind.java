package io.convoy.reporting.notification.model;

import io.convoy.migration.webhook.delivery.EventType;
import io.convoy.program.people.ProgramRole;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** An event about which a route can notify people. */
public enum NoticeKind {
    GATE_WAITING(EventType.GATE_WAITING, "A gate waits for an answer"),
    ACTION_WAITING(EventType.ACTION_WAITING, "A run waits for manual work or a repair"),
    PLAN_NEEDS_REVIEW(EventType.PLAN_NEEDS_REVIEW, "A plan waits for review"),
    PLAN_COMMENTED(EventType.PLAN_COMMENTED, "A plan has a new comment"),
    HOLD_SET(EventType.HOLD_SET, "A hold is set"),
    HOLD_REMOVED(EventType.HOLD_REMOVED, "A hold is released"),
    CUTOVER_UPCOMING(EventType.CUTOVER_UPCOMING, "A cutover is near"),
    FORECAST_SLIPPED(EventType.FORECAST_SLIPPED, "The forecast slips"),
    DATES_CHANGED(EventType.DATES_CHANGED, "Dates are committed, or change"),
    RUN_STARTED(EventType.RUN_STARTED, "A migration starts"),
    RUN_SUCCEEDED(EventType.RUN_SUCCEEDED, "A migration is complete"),
    RUN_ROLLED_BACK(EventType.RUN_ROLLED_BACK, "A migration is rolled back");

    private final EventType eventType;
    private final String label;

    NoticeKind(EventType eventType, String label) {
        this.eventType = eventType;
        this.label = label;
    }

    public static Optional<NoticeKind> findForAuditAction(String action) {
        List<EventType> eventTypes = EventType.forAuditAction(action);
        return Arrays.stream(values())
                .filter(kind -> eventTypes.contains(kind.eventType))
                .findFirst();
    }

    /** Returns the event's name, such as {@code gate.waiting}. Webhook subscribers see the same name. */
    public String word() {
        return eventType.wireName();
    }

    public String label() {
        return label;
    }

    boolean matches(String pattern) {
        return eventType.matches(pattern);
    }

    /** Returns whether the owners of a cluster's applications are told too. They get their own questions, and see no plan. */
    public boolean concernsApplications() {
        return !isWait() && this != PLAN_NEEDS_REVIEW && this != PLAN_COMMENTED;
    }

    public boolean isWait() {
        return this == GATE_WAITING || this == ACTION_WAITING;
    }

    /**
     * Returns whether notices of this kind are sent within seconds, instead of being collected for a digest message.
     */
    public boolean isUrgent() {
        return isWait() || this == HOLD_SET || this == HOLD_REMOVED || this == RUN_ROLLED_BACK;
    }

    /** Returns the role whose holders act on this event, or answer questions about it. */
    public ProgramRole responsibleRole() {
        return isWait() || this == PLAN_NEEDS_REVIEW || this == PLAN_COMMENTED || this == RUN_ROLLED_BACK
                ? ProgramRole.TECHNICAL_LEAD
                : ProgramRole.PROJECT_MANAGER;
    }
}
