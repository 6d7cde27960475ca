package io.convoy.web.console.applications;

import io.convoy.common.base.ClusterName;
import io.convoy.migration.execution.applications.ApplicationQuestion;
import io.convoy.migration.execution.applications.ApplicationRow;
import io.convoy.migration.execution.applications.ApplicationStatus;
import io.convoy.web.api.applications.CallerApplications;
import io.convoy.web.console.page.StateStyle;
import java.util.List;

/** An application on a board, with what the user may do for it. */
public record BoardRow(ApplicationRow status, boolean mayAnswer) {

    public static List<BoardRow> listOf(List<ApplicationRow> rows, CallerApplications caller) {
        return rows.stream()
                .map(row -> new BoardRow(row, caller.canAnswer(new ClusterName(row.cluster()), row.application())))
                .toList();
    }

    public StateStyle style() {
        return switch (status.state()) {
            case WAITING -> new StateStyle("waiting", "idle", "Waiting");
            case ASKED -> new StateStyle("question", "person", "Asked");
            case ANSWERED -> new StateStyle("moving", "moving", "Being checked");
            case PROVEN -> new StateStyle("done", "good", "Proven");
            case ACCEPTED -> new StateStyle("done", "quiet", "Accepted without proof");
        };
    }

    /** Returns an element id that changes with the question, so that a live update never reuses a form for the next one. */
    public String id() {
        return status.cluster() + "-" + status.application() + "-"
                + status.question().map(ApplicationQuestion::number).orElse(0);
    }

    public boolean offersDone() {
        return mayAnswer && status.state() == ApplicationStatus.State.ASKED;
    }

    public boolean offersGoBack() {
        return mayAnswer && status.goBackRefusal().isEmpty();
    }

    /** Returns whether one of the step's instructions only repeats this row's question. */
    public boolean showsInstruction(String line) {
        return status.question()
                .filter(question -> line.startsWith(status.application() + ": " + question.firstSentence()))
                .isPresent();
    }
}
