package io.convoy.web.console.aftercare;

import io.convoy.migration.aftercare.OldDataDeleter;
import io.convoy.program.aftercare.AftercareItem;
import io.convoy.program.aftercare.AftercareState;
import io.convoy.web.console.page.StateStyle;

/** An aftercare item as the console shows it. */
record ItemView(AftercareItem item) {

    public StateStyle style() {
        return switch (item.state()) {
            case OPEN -> new StateStyle("none", "quiet", "Open");
            case RUNNING -> new StateStyle("moving", "moving", "Running");
            case WAITING -> new StateStyle("waiting", "idle", "Waiting");
            case PAUSED -> new StateStyle("paused", "warn", "Paused");
            case FAILED -> new StateStyle("attention", "bad", "Failed");
            case DONE -> new StateStyle("done", "good", "Done");
            case WAIVED -> new StateStyle("skipped", "quiet", "Waived");
        };
    }

    public boolean isSettled() {
        return item.state().isSettled();
    }

    public boolean showsProgress() {
        return item.percent().isPresent() && !isSettled();
    }

    public boolean showsInstructions() {
        return item.state() == AftercareState.OPEN || item.state() == AftercareState.FAILED;
    }

    /** Returns whether starting the item cannot be undone, so that the page asks first. */
    public boolean deletesData() {
        return item.id().equals(OldDataDeleter.ITEM);
    }

    public boolean canPause() {
        return item.state().isInProgress();
    }

    /** Returns the label of the button that starts the item's check, or an empty string if there is none. */
    public String startLabel() {
        if (deletesData()) {
            return isSettled() || canPause() ? "" : "Delete the old data";
        }
        return switch (item.state()) {
            case OPEN -> item.manual() ? "" : item.checkedAt().isPresent() ? "Check again" : "Start";
            case PAUSED -> "Resume";
            case FAILED -> "Try again";
            default -> "";
        };
    }
}
