package io.convoy.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** The columns of each {@link Listing}. The first column always identifies the listed item. */
final class ListColumns {

    static final List<Column> CLUSTERS = List.of(
            Column.at("cluster", "/name"),
            Column.at("kind", "/kind"),
            Column.at("nodes", "/nodes"),
            Column.at("state", "/state"),
            Column.at("wave", "/wave"),
            Column.at("version", "/version").onlyWide(),
            Column.by("regions", cluster -> words(cluster.path("regions"))).onlyWide(),
            Column.at("environment", "/environment").onlyWide(),
            Column.at("tier", "/tier").onlyWide(),
            Column.at("owner", "/owner/team").onlyWide(),
            Column.by("labels", cluster -> labels(cluster.path("labels"))).onlyWide());

    static final List<Column> RUNS = List.of(
            Column.at("run", "/id"),
            Column.at("cluster", "/cluster"),
            Column.at("state", "/state"),
            Column.by("changed", run -> Times.minute(run.path("changedAt"))),
            Column.at("reason", "/reason"),
            Column.at("wave", "/wave").onlyWide(),
            Column.at("plan", "/planRevision").onlyWide(),
            Column.at("started by", "/startedBy").onlyWide());

    static final List<Column> WAVES = List.of(
            Column.at("wave", "/name"),
            Column.at("state", "/state"),
            Column.at("clusters", "/counts/clusters"),
            Column.at("moved", "/counts/succeeded"),
            Column.at("moving", "/counts/moving"),
            Column.by("attention", wave -> some(wave.at("/counts/needAttention"))),
            Column.by("expected end", wave -> Times.minute(wave.path("expectedEnd"))),
            Column.at("missing", "/missing"),
            Column.at("rolled back", "/counts/rolledBack").onlyWide(),
            Column.at("skipped", "/counts/skipped").onlyWide());

    static final List<Column> HOLDS = List.of(
            Column.at("scope", "/scope"),
            Column.at("clusters", "/clusters"),
            Column.by("until", hold -> hold.path("until").isTextual() ? Times.minute(hold.path("until")) : "released"),
            Column.at("reason", "/reason"),
            Column.at("set by", "/setBy"));

    static final List<Column> LIMITS = List.of(
            Column.at("limit", "/limit"),
            Column.at("used", "/used"),
            Column.at("most", "/most"),
            Column.by("", limit -> limit.path("reached").asBoolean() ? "reached" : ""));

    static final List<Column> CALENDARS = List.of(
            Column.at("calendar", "/name"),
            Column.at("as", "/as"),
            Column.at("select", "/select"),
            Column.at("events", "/events"),
            Column.by("from", calendar -> Times.minute(calendar.path("from"))),
            Column.by("until", calendar -> Times.minute(calendar.path("until"))));

    static final List<Column> VERSIONS = List.of(
            Column.at("version", "/version"),
            Column.by("written", version -> Times.minute(version.path("at"))),
            Column.at("by", "/by"));

    static final List<Column> SUBSCRIBERS = List.of(
            Column.at("receiver", "/receiver"),
            Column.at("waiting", "/backlog"),
            Column.at("attempts", "/attempts"),
            Column.at("reason", "/reason"));

    private ListColumns() {}

    /** Returns an empty cell for zero, so that other counts stand out. */
    private static String some(JsonNode number) {
        return number.asLong() == 0 ? "" : number.asText();
    }

    private static String words(JsonNode texts) {
        return StreamSupport.stream(texts.spliterator(), false)
                .map(JsonNode::asText)
                .collect(Collectors.joining(", "));
    }

    private static String labels(JsonNode labels) {
        return labels.properties().stream()
                .map(label -> label.getKey() + "=" + label.getValue().asText())
                .collect(Collectors.joining(", "));
    }
}
