package io.convoy.web.console.page;

import io.convoy.program.scheduling.lifecycle.MigrationState;
import io.convoy.program.scheduling.lifecycle.PlanState;
import java.util.Map;

/**
 * The icon, colour and label with which the web console shows the state of a run, step or node. All three are used, so
 * that the state is accessible without colour vision or with a screen reader.
 *
 * @param icon the symbol's id in {@code icons.svg}
 * @param colour the suffix of the classes {@code state-…} and {@code tone-…} in {@code console.css}
 * @param word the label
 */
public record StateStyle(String icon, String colour, String word) {

    private static final Map<String, StateStyle> STEP_STYLES = Map.of(
            "PENDING", new StateStyle("none", "quiet", "To do"),
            "UNDER_WAY", new StateStyle("moving", "moving", "Under way"),
            "DONE", new StateStyle("done", "good", "Done"),
            "FAILED", new StateStyle("attention", "bad", "Failed"),
            "UNDOING", new StateStyle("back", "warn", "Being undone"),
            "UNDONE", new StateStyle("back", "quiet", "Undone"));

    private static final Map<String, StateStyle> NODE_STYLES = Map.ofEntries(
            Map.entry("PLANNED", new StateStyle("none", "quiet", "Planned")),
            Map.entry("PROVISIONING", new StateStyle("waiting", "quiet", "Provisioning")),
            Map.entry("PROVISIONED", new StateStyle("waiting", "quiet", "Provisioned")),
            Map.entry("JOINING", new StateStyle("moving", "moving", "Joining")),
            Map.entry("REBUILDING", new StateStyle("moving", "moving", "Copying data")),
            Map.entry("RUNNING", new StateStyle("done", "good", "Running")),
            Map.entry("DRAINING", new StateStyle("back", "moving", "Draining")),
            Map.entry("LEAVING", new StateStyle("back", "moving", "Leaving")),
            Map.entry("STOPPED", new StateStyle("paused", "warn", "Stopped")),
            Map.entry("DELETED", new StateStyle("skipped", "quiet", "Deleted")),
            Map.entry("DEFERRED", new StateStyle("paused", "quiet", "Deferred")),
            Map.entry("FAILED", new StateStyle("attention", "bad", "Failed")),
            Map.entry("UNREACHABLE", new StateStyle("attention", "bad", "Not reachable")));

    public static StateStyle of(MigrationState state) {
        String label = state.label();
        return switch (state) {
            case MOVED -> new StateStyle("done", "good", label);
            case MOVING -> new StateStyle("moving", "moving", label);
            case WAITING_FOR_WINDOW -> new StateStyle("waiting", "idle", label);
            case WAITING_FOR_PERSON -> new StateStyle("question", "person", label);
            case HELD -> new StateStyle("held", "held", label);
            case PAUSED -> new StateStyle("paused", "warn", label);
            case NEEDS_ATTENTION -> new StateStyle("attention", "bad", label);
            case BLOCKED -> new StateStyle("locked", "warn", label);
            case ROLLING_BACK -> new StateStyle("back", "warn", label);
            case ROLLED_BACK -> new StateStyle("back", "back", label);
            case ABANDONED -> new StateStyle("abandoned", "bad", label);
            case SKIPPED -> new StateStyle("skipped", "quiet", label);
            case NOT_STARTED, NOT_SCHEDULED -> new StateStyle("none", "quiet", label);
        };
    }

    public static StateStyle of(PlanState state) {
        return switch (state) {
            case NONE -> new StateStyle("none", "quiet", state.label());
            case BLOCKED -> new StateStyle("locked", "bad", state.label());
            case IN_REVIEW -> new StateStyle("plans", "person", state.label());
            case APPROVED -> new StateStyle("done", "good", state.label());
        };
    }

    /** Returns the URL of the icon. */
    public String symbol() {
        return StaticFiles.versionedUrl("icons.svg") + "#" + icon;
    }

    public static StateStyle ofStep(String status) {
        return lookUp(STEP_STYLES, status);
    }

    public static StateStyle ofNode(String lifecycle) {
        return lookUp(NODE_STYLES, lifecycle);
    }

    private static StateStyle lookUp(Map<String, StateStyle> styles, String state) {
        return styles.getOrDefault(state, new StateStyle("none", "quiet", state));
    }
}
