package io.convoy.reporting.notification.routing;

import io.convoy.reporting.notification.model.Notice;
import io.convoy.reporting.notification.model.NoticeKind;

/**
 * Describes an event for the owner of one cluster. Reasons, comments, actors and the scope of a hold are left out,
 * because they could mention other customers. A gate's question is safe to include, because it comes from the cluster's
 * own plan.
 */
final class CustomerWording {

    private CustomerWording() {}

    static Notice describe(NoticeKind kind, AuditEvent event, String cluster) {
        return chooseWording(kind, event, cluster).toNotice(kind, event, cluster);
    }

    private static Wording chooseWording(NoticeKind kind, AuditEvent event, String cluster) {
        String move = "The move of " + cluster;
        String page = ConsolePaths.ofCustomerCluster(cluster);
        return switch (kind) {
            case GATE_WAITING ->
                new Wording(
                        cluster + " waits for an answer",
                        event.detail("question") + " Confirm this on the page below, or tell the migration team.",
                        ConsolePaths.ofRun(event));
            case ACTION_WAITING ->
                new Wording(
                        move + " waits for manual work",
                        "It continues when an operator has acted. The page below says what is needed.",
                        ConsolePaths.ofRun(event));
            case PLAN_NEEDS_REVIEW ->
                new Wording(
                        "The plan of " + cluster + " waits for review",
                        "It says what the move means for your applications.",
                        ConsolePaths.ofPlan(event));
            case PLAN_COMMENTED ->
                new Wording(
                        "The plan of " + cluster + " has an open comment",
                        "The move does not start until the comment is resolved.",
                        ConsolePaths.ofPlan(event));
            case HOLD_SET ->
                new Wording(
                        "Work on " + cluster + " is on hold",
                        "The migration team has paused its work. Your dates may change.",
                        page);
            case HOLD_REMOVED ->
                new Wording("A hold on " + cluster + " has ended", "The page below has your current dates.", page);
            case CUTOVER_UPCOMING ->
                new Wording(
                        "Your applications switch to the new servers of " + cluster + " on "
                                + NoticeDates.formatDay(event, "cutover"),
                        "The switch is expected on " + NoticeDates.formatTime(event, "cutover")
                                + ". The page below says how to prepare, and has the new settings.",
                        page);
            case FORECAST_SLIPPED ->
                new Wording(
                        move + " ends later than expected",
                        "It is now expected to end on " + NoticeDates.formatDay(event, "end") + " instead of "
                                + NoticeDates.formatDay(event, "previous") + ".",
                        page);
            case DATES_CHANGED -> DateChangeWording.describe(event, cluster, page);
            case RUN_STARTED -> new Wording(move + " has started", "The page below has your dates and tasks.", page);
            case RUN_SUCCEEDED -> new Wording(move + " is complete", "The cluster runs on its new servers.", page);
            case RUN_ROLLED_BACK ->
                new Wording(
                        move + " was undone",
                        "The cluster runs on its old servers. The migration team decides on a new date.",
                        page);
        };
    }
}
