package io.convoy.ui.fleet;

import io.convoy.identity.roles.Permission;
import java.util.Locale;

/** An action that the console can apply to several clusters at once. API clients apply it to one cluster at a time. */
enum BulkAction {
    PLAN("Make plans", Permission.PLAN_MAKE, false, "Make plans for %s", "Made plans for %s"),
    HOLD("Hold", Permission.MOVE_STOP, true, "Hold %s", "Held %s"),
    RELEASE("Release their holds", Permission.MOVE_START, false, "Release %s", "Released %s"),
    SKIP("Skip", Permission.MOVE_STOP, true, "Skip %s", "Skipped %s"),
    WAVE("Put into wave", Permission.PROGRAM_WRITE, true, "Put %s into wave", "Put %s into wave");

    private final String title;
    private final Permission permission;
    private final boolean asksWhy;
    private final String order;
    private final String done;

    BulkAction(String title, Permission permission, boolean asksWhy, String order, String done) {
        this.title = title;
        this.permission = permission;
        this.asksWhy = asksWhy;
        this.order = order;
        this.done = done;
    }

    String title() {
        return title;
    }

    Permission permission() {
        return permission;
    }

    /** Returns whether the action requires a reason for the audit record. */
    boolean asksWhy() {
        return asksWhy;
    }

    /** Returns the label of the button that applies the action to the described clusters. */
    String order(String whom) {
        return order.formatted(whom);
    }

    /** Returns the confirmation that is shown after the action has been applied. */
    String done(String whom) {
        return done.formatted(whom);
    }

    /** Returns the action's name in URLs and forms. */
    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
