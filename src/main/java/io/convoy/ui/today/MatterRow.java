package io.convoy.ui.today;

import io.convoy.api.program.AgendaBody;
import io.convoy.base.DurationText;
import io.convoy.inventory.model.Plurals;
import io.convoy.ui.page.Address;
import io.convoy.ui.page.Look;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One action item on the console's start page. */
record MatterRow(AgendaBody.Item item) {

    private static final Map<String, Look> LOOKS = Map.of(
            "REPAIR", new Look("attention", "bad", "In trouble"),
            "ANSWER", new Look("question", "warn", "Question"),
            "ACT", new Look("question", "warn", "By hand"),
            "RESUME", new Look("paused", "warn", "Paused"),
            "HOLD", new Look("held", "warn", "Held"),
            "PROGRAM", new Look("attention", "warn", "Never starts"),
            "WEBHOOK", new Look("attention", "warn", "Not delivered"),
            "REVIEW", new Look("plans", "moving", "To review"),
            "PLAN", new Look("plans", "quiet", "To plan"),
            "WAVE", new Look("program", "moving", "Wave"));

    /**
     * Returns an element id that is stable for the same item, so that the page does not jump when other items appear or
     * disappear.
     */
    public String id() {
        return String.join("-", item.kind(), item.run().or(item::wave).orElse(""), String.join("-", item.clusters()))
                .replaceAll("[^A-Za-z0-9-]", "_");
    }

    public Look look() {
        return LOOKS.getOrDefault(item.kind(), new Look("waiting", "quiet", "Waits"));
    }

    /** Returns the URL of the page on which the operator can handle the item. */
    public String address() {
        if (item.run().isPresent()) {
            return "/ui/runs/" + item.run().get();
        }
        String wave =
                item.wave().map(name -> "/ui/waves/" + Address.encoded(name)).orElse("/ui/program");
        String cluster = item.count() == 1 ? "/ui/clusters/" + item.clusters().get(0) : "";
        return switch (item.kind()) {
            case "WAVE", "RESUME" -> wave;
            case "HOLD" -> "/ui/program#holds";
            case "WEBHOOK" -> "/ui/settings#subscribers";
            case "REVIEW" -> cluster.isEmpty() ? "/ui/plans" : cluster + "/plans/latest";
            case "PLAN" ->
                Address.of("/ui/clusters").with("wave", item.wave().orElse("")).toString();
            default -> cluster.isEmpty() ? wave : cluster;
        };
    }

    public @Nullable Instant since() {
        return item.since().orElse(null);
    }

    /** Describes the clusters that the item blocks, or returns an empty string if there are none. */
    public String heldUp() {
        return item.heldUp() == 0
                ? ""
                : Plurals.format(item.heldUp(), "cluster") + " cannot start before, " + DurationText.format(item.work())
                        + " of work";
    }
}
