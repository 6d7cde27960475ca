package io.convoy.ui.today;

import io.convoy.api.program.AgendaBody;
import io.convoy.base.DurationText;
import io.convoy.base.Plurals;
import io.convoy.ui.page.ConsoleUrl;
import io.convoy.ui.page.StateStyle;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One action item on the console's start page, that is, something that an operator must do.
 *
 * <p>The item's kind says what is needed: fixing a failed run ({@code REPAIR}), answering a step's question ({@code
 * ANSWER}), manual work on nodes ({@code ACT}), resuming a run ({@code RESUME}), lifting a pause ({@code HOLD}),
 * changing the migration schedule ({@code PROGRAM}), fixing a receiver ({@code WEBHOOK}), approving or creating a plan
 * ({@code REVIEW}, {@code PLAN}) or starting a group of clusters ({@code WAVE}).
 */
record ActionItemRow(AgendaBody.Item item) {

    private static final Map<String, StateStyle> STYLES_BY_KIND = Map.of(
            "REPAIR", new StateStyle("attention", "bad", "In trouble"),
            "ANSWER", new StateStyle("question", "warn", "Question"),
            "ACT", new StateStyle("question", "warn", "By hand"),
            "RESUME", new StateStyle("paused", "warn", "Paused"),
            "HOLD", new StateStyle("held", "warn", "Held"),
            "PROGRAM", new StateStyle("attention", "warn", "Never starts"),
            "WEBHOOK", new StateStyle("attention", "warn", "Not delivered"),
            "REVIEW", new StateStyle("plans", "moving", "To review"),
            "PLAN", new StateStyle("plans", "quiet", "To plan"),
            "WAVE", new StateStyle("program", "moving", "Wave"));

    /**
     * Returns an element id that is stable for the same item, so that the page does not jump when other items appear or
     * disappear.
     */
    public String id() {
        return String.join("-", item.kind(), item.run().or(item::wave).orElse(""), String.join("-", item.clusters()))
                .replaceAll("[^A-Za-z0-9-]", "_");
    }

    public StateStyle style() {
        return STYLES_BY_KIND.getOrDefault(item.kind(), new StateStyle("waiting", "quiet", "Waits"));
    }

    /** Returns the URL of the page on which the operator can handle the item. */
    public String address() {
        if (item.run().isPresent()) {
            return "/ui/runs/" + item.run().get();
        }
        String waveUrl =
                item.wave().map(name -> "/ui/waves/" + ConsoleUrl.encode(name)).orElse("/ui/program");
        String clusterUrl =
                item.count() == 1 ? "/ui/clusters/" + item.clusters().get(0) : "";
        return switch (item.kind()) {
            case "WAVE", "RESUME" -> waveUrl;
            case "HOLD" -> "/ui/program#holds";
            case "WEBHOOK" -> "/ui/settings#subscribers";
            case "REVIEW" -> clusterUrl.isEmpty() ? "/ui/plans" : clusterUrl + "/plans/latest";
            case "PLAN" ->
                ConsoleUrl.of("/ui/clusters")
                        .withParameter("wave", item.wave().orElse(""))
                        .toString();
            default -> clusterUrl.isEmpty() ? waveUrl : clusterUrl;
        };
    }

    public @Nullable Instant since() {
        return item.since().orElse(null);
    }

    /**
     * Describes how many clusters cannot start until an operator handles this item, and how much migration time that
     * delays. Returns an empty string if no cluster waits for it.
     */
    public String blockedWork() {
        return item.heldUp() == 0
                ? ""
                : Plurals.format(item.heldUp(), "cluster") + " blocked by this, " + DurationText.format(item.work())
                        + " of work";
    }
}
