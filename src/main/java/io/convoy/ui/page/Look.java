package io.convoy.ui.page;

import java.util.Map;

/**
 * The icon, colour and label of a state. All three are used, so that the state is accessible without colour vision or
 * with a screen reader.
 *
 * @param icon the symbol's id in {@code icons.svg}
 * @param colour {@code good}, {@code moving}, {@code warn}, {@code bad} or {@code quiet}
 * @param word the label
 */
public record Look(String icon, String colour, String word) {

    private static final Map<String, Look> RUNS = Map.of(
            "NOT_STARTED",
            new Look("none", "quiet", "Not started"),
            "PENDING",
            new Look("waiting", "moving", "Starting"),
            "RUNNING",
            new Look("moving", "moving", "Moving"),
            "WAITING",
            new Look("moving", "moving", "Under way"),
            "PAUSED",
            new Look("paused", "warn", "Paused"),
            "ROLLING_BACK",
            new Look("back", "warn", "Rolling back"),
            "NEEDS_ATTENTION",
            new Look("attention", "bad", "Needs attention"),
            "SUCCEEDED",
            new Look("done", "good", "Moved"),
            "ROLLED_BACK",
            new Look("back", "quiet", "Rolled back"),
            "ABANDONED",
            new Look("skipped", "bad", "Abandoned"));

    private static final Map<String, Look> STEPS = Map.of(
            "PENDING", new Look("none", "quiet", "To do"),
            "UNDER_WAY", new Look("moving", "moving", "Under way"),
            "DONE", new Look("done", "good", "Done"),
            "FAILED", new Look("attention", "bad", "Failed"),
            "UNDOING", new Look("back", "warn", "Being undone"),
            "UNDONE", new Look("back", "quiet", "Undone"));

    private static final Map<String, Look> NODES = Map.ofEntries(
            Map.entry("PLANNED", new Look("none", "quiet", "Planned")),
            Map.entry("PROVISIONING", new Look("waiting", "quiet", "Being provided")),
            Map.entry("PROVISIONED", new Look("waiting", "quiet", "Provided")),
            Map.entry("JOINING", new Look("moving", "moving", "Joining")),
            Map.entry("REBUILDING", new Look("moving", "moving", "Copying data")),
            Map.entry("RUNNING", new Look("done", "good", "Running")),
            Map.entry("DRAINING", new Look("back", "moving", "Draining")),
            Map.entry("LEAVING", new Look("back", "moving", "Leaving")),
            Map.entry("STOPPED", new Look("paused", "warn", "Stopped")),
            Map.entry("DELETED", new Look("skipped", "quiet", "Deleted")),
            Map.entry("DEFERRED", new Look("paused", "quiet", "Deferred")),
            Map.entry("FAILED", new Look("attention", "bad", "Failed")),
            Map.entry("UNREACHABLE", new Look("attention", "bad", "Not reachable")));

    /** Returns the URL of the icon. */
    public String symbol() {
        return StaticFiles.address("icons.svg") + "#" + icon;
    }

    /** Returns the style for a run's state, or for {@code NOT_STARTED} if a cluster has had no run. */
    public static Look ofRun(String state) {
        return of(RUNS, state);
    }

    public static Look ofStep(String status) {
        return of(STEPS, status);
    }

    public static Look ofNode(String lifecycle) {
        return of(NODES, lifecycle);
    }

    private static Look of(Map<String, Look> looks, String state) {
        return looks.getOrDefault(state, new Look("none", "quiet", state));
    }
}
