package io.convoy.reporting.notification.routing;

import io.convoy.reporting.notification.model.Notice;
import io.convoy.reporting.notification.model.NoticeKind;

/** Describes an event for readers who may see the whole fleet. */
final class OperatorWording {

    private static final int MAX_CONTACTS_LENGTH = 250;

    private OperatorWording() {}

    static Notice describe(NoticeKind kind, AuditEvent event) {
        Wording wording = chooseWording(kind, event, event.subjectName());
        return new Wording(wording.title(), describeAnswers(event) + wording.text(), wording.path())
                .toNotice(kind, event, event.subjectName());
    }

    /** The answers come first, because a long text is cut off at its end. Only the events of waits have them. */
    private static String describeAnswers(AuditEvent event) {
        return event.detail("canWait").isEmpty()
                ? ""
                : "Clients affected: %s. Data at risk: %s. Can it wait until morning: %s. Whom to call: %s. "
                        .formatted(
                                event.detail("clientsAffected"),
                                event.detail("dataAtRisk"),
                                event.detail("canWait"),
                                event.detail("contacts").isEmpty()
                                        ? "no contact is known"
                                        : Notice.toLine(event.detail("contacts"), MAX_CONTACTS_LENGTH));
    }

    private static Wording chooseWording(NoticeKind kind, AuditEvent event, String name) {
        String runPath = ConsolePaths.ofRun(event);
        return switch (kind) {
            case GATE_WAITING -> new Wording(name + " waits for an answer", event.detail("reason"), runPath);
            case ACTION_WAITING ->
                new Wording(
                        name + (event.detail("need").equals("repair") ? " needs attention" : " waits for manual work"),
                        "Step " + event.detail("step") + ": " + event.detail("reason"),
                        runPath);
            case PLAN_NEEDS_REVIEW ->
                new Wording(
                        "The plan of " + name + " waits for review",
                        describeRevision(event),
                        ConsolePaths.ofPlan(event));
            case PLAN_COMMENTED ->
                new Wording(
                        "The plan of " + name + " has an open comment",
                        event.action().equals("plan.commented")
                                ? event.actor() + " wrote: " + event.detail("comment")
                                : event.actor() + " has reopened comment " + event.detail("number") + ".",
                        ConsolePaths.ofPlan(event));
            case HOLD_SET ->
                new Wording(
                        "Hold on " + describeScope(event),
                        "Set by " + event.actor() + " until "
                                + (event.detail("until").isEmpty()
                                        ? "it is released"
                                        : NoticeDates.formatTime(event, "until"))
                                + ": " + event.detail("reason"),
                        "/ui");
            case HOLD_REMOVED ->
                new Wording(
                        "The hold on " + describeScope(event) + " is released",
                        "Released by " + event.actor() + ".",
                        "/ui");
            case CUTOVER_UPCOMING ->
                new Wording(
                        "Cutover of " + name + " on " + NoticeDates.formatDay(event, "cutover"),
                        "Its clients are scheduled to move to the new nodes on "
                                + NoticeDates.formatTime(event, "cutover") + ".",
                        ConsolePaths.ofCluster(name));
            case FORECAST_SLIPPED ->
                new Wording(
                        "The end of " + describeScope(event) + " has slipped",
                        "It is now expected on " + NoticeDates.formatDay(event, "end") + " instead of "
                                + NoticeDates.formatDay(event, "previous") + ".",
                        event.subject().equals("program") ? "/ui/program" : ConsolePaths.ofCluster(name));
            case DATES_CHANGED ->
                DateChangeWording.describe(
                        event,
                        describeScope(event),
                        event.subject().equals("program") ? "/ui/program" : ConsolePaths.ofCluster(name));
            case RUN_STARTED ->
                new Wording("The migration of " + name + " has started", "No action is needed.", runPath);
            case RUN_SUCCEEDED ->
                new Wording("The migration of " + name + " is complete", "No action is needed.", runPath);
            case RUN_ROLLED_BACK ->
                new Wording("The migration of " + name + " was rolled back", "Retry the cluster, or skip it.", runPath);
        };
    }

    private static String describeRevision(AuditEvent event) {
        String revision = "revision " + event.detail("revision");
        if (!event.action().equals("plan.made")) {
            return event.actor() + " has withdrawn the approval of " + revision + ".";
        }
        return event.actor() + " has made " + revision + "."
                + (event.details().path("blocked").asBoolean()
                        ? " It has blockers, so it cannot be approved yet."
                        : "");
    }

    private static String describeScope(AuditEvent event) {
        return event.subject().equals("program")
                ? "the program"
                : event.subjectName().replaceFirst(":", " ");
    }
}
