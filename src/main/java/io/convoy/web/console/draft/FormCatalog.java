package io.convoy.web.console.draft;

import static io.convoy.web.console.draft.FieldType.CONDITIONS;
import static io.convoy.web.console.draft.FieldType.DATE;
import static io.convoy.web.console.draft.FieldType.DATE_AND_TIME;
import static io.convoy.web.console.draft.FieldType.DURATION;
import static io.convoy.web.console.draft.FieldType.INSTANT;
import static io.convoy.web.console.draft.FieldType.NAMES;
import static io.convoy.web.console.draft.FieldType.ONE_OF;
import static io.convoy.web.console.draft.FieldType.PERCENT;
import static io.convoy.web.console.draft.FieldType.RATE;
import static io.convoy.web.console.draft.FieldType.SOME_OF;
import static io.convoy.web.console.draft.FieldType.TEXT;
import static io.convoy.web.console.draft.FieldType.TIME;
import static io.convoy.web.console.draft.FieldType.WHOLE_NUMBER;
import static io.convoy.web.console.draft.FieldType.ZONE;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.program.rules.selection.Dimension;
import io.convoy.program.rules.selection.SchedulingSubject;
import java.time.DayOfWeek;
import java.time.ZoneId;
import java.time.format.TextStyle;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Defines the form fields with which each part of the migration program, such as a wave or a window, is edited.
 *
 * @param fleet the clusters whose labels and values are offered as choices
 * @param zone the user's time zone
 */
public record FormCatalog(List<SchedulingSubject> fleet, ZoneId zone) {

    private static final FormField NAME = FormField.of("name", TEXT, "Name", "").asRequired();
    private static final FormField TIME_ZONE = FormField.of("timeZone", ZONE, "Time zone", "UTC if empty.");
    private static final FormField APPLIES_TO =
            FormField.of("select", CONDITIONS, "Applies to", "Without a condition, it applies to every cluster.");
    private static final List<String> DIMENSIONS = List.of(
            "kind", "environment", "tier", "team", "customer", "provider", "region", "zone", "zookeeper", "link");
    private static final int MAX_SUGGESTIONS = 40;

    List<FormField> listFields(ProgramPart part, JsonNode program, JsonNode item) {
        return switch (part) {
            case WAVES -> listWaveFields(program, item);
            case WINDOWS -> listWindowFields(item);
            case FREEZES ->
                List.of(
                        NAME,
                        FormField.of("reason", TEXT, "Reason", ""),
                        FormField.of("from", DATE_AND_TIME, "From", "The time is optional.")
                                .asRequired(),
                        FormField.of("to", DATE_AND_TIME, "Until", "Without a time, this day is included.")
                                .asRequired(),
                        TIME_ZONE,
                        APPLIES_TO);
            case LIMITS ->
                List.of(
                        FormField.of("by", ONE_OF, "Counted per", "")
                                .withOptions(Options.ofValues(Stream.concat(Stream.of("fleet"), listDimensions())))
                                .asRequired(),
                        FormField.of(
                                "only",
                                TEXT,
                                "Only for",
                                "One value, such as a region. If empty, each value has this limit."),
                        FormField.of("clusters", WHOLE_NUMBER, "Clusters at once", ""),
                        FormField.of("nodes", WHOLE_NUMBER, "New nodes at once", ""),
                        FormField.of("bytesPerSecond", RATE, "Copy rate", ""),
                        FormField.of("pastReturn", WHOLE_NUMBER, "Clusters past their point of no return", ""));
            case DEPENDENCIES ->
                List.of(
                        FormField.of("clusters", CONDITIONS, "These clusters wait", "")
                                .asRequired(),
                        FormField.of("after", CONDITIONS, "Until these have moved", "")
                                .asRequired(),
                        FormField.of("sharing", ONE_OF, "If they have the same", "")
                                .withOptions(Options.ofValues(listDimensions())));
            case CUTOVERS ->
                List.of(
                        FormField.of("cluster", TEXT, "Cluster", "").asRequired(),
                        FormField.of(
                                "date",
                                DATE_AND_TIME,
                                "Agreed cutover",
                                "The run waits for this date before its clients move. The time is optional."),
                        TIME_ZONE,
                        FormField.of(
                                "lead",
                                DURATION,
                                "Lead time",
                                "How long before that date the cluster may start. Convoy estimates it if empty."));
            case CHECKS ->
                List.of(
                        NAME,
                        FormField.of(
                                        "query",
                                        TEXT,
                                        "Healthy while",
                                        "A PromQL condition, such as error_ratio < 0.01. No data counts as unhealthy.")
                                .asRequired(),
                        FormField.of(
                                "healthyFor",
                                DURATION,
                                "Healthy time",
                                "The hold ends after the check has passed for this long; 5 minutes if empty."),
                        APPLIES_TO);
            case GENERAL -> listGeneralFields();
        };
    }

    private List<FormField> listWaveFields(JsonNode program, JsonNode wave) {
        Stream<String> otherWaves = ProgramPart.WAVES.listItems(program).stream()
                .map(ProgramPart.WAVES::nameOf)
                .filter(name -> !name.equals(ProgramPart.WAVES.nameOf(wave)));
        return List.of(
                FormField.of("name", TEXT, "Name", "Lower-case letters, digits and hyphens.")
                        .asRequired(),
                FormField.of("order", ONE_OF, "Order", "As listed if not set.")
                        .withOptions(Options.of(
                                "LISTED",
                                "as listed",
                                "SMALLEST_FIRST",
                                "smallest first",
                                "LONGEST_FIRST",
                                "longest first")),
                FormField.of(
                                "select",
                                CONDITIONS,
                                "Clusters by condition",
                                "Clusters that meet every condition, unless another wave lists them or an earlier wave selects them.")
                        .withOptions(Options.of("all", "Without a condition, select all remaining clusters")),
                FormField.of(
                        "clusters",
                        NAMES,
                        "Clusters by name",
                        "One cluster per line. A cluster that another wave lists moves to this one."),
                FormField.of("after", SOME_OF, "Starts after", "").withOptions(Options.ofValues(otherWaves)),
                FormField.of("notBefore", INSTANT, "Not before", "In " + zone + "."),
                FormField.of("pilots", WHOLE_NUMBER, "Pilots", "So many clusters move and soak before the rest."),
                FormField.of(
                        "clusterSoak",
                        DURATION,
                        "Cluster soak",
                        "A moved cluster counts towards the limits for this long."),
                FormField.of("soak", DURATION, "Wave soak", "Later waves wait this long."),
                FormField.of("failures.count", WHOLE_NUMBER, "Tolerated failures", "One more pauses the wave."),
                FormField.of("failures.share", PERCENT, "Tolerated share", "If both are set, the stricter applies."));
    }

    /**
     * Returns the form fields for a maintenance window. They depend on whether it is defined by a list of periods
     * ({@code spans}), by a cron expression, or by weekdays and times. The form cannot switch between these, and a new
     * window uses weekdays and times.
     */
    private static List<FormField> listWindowFields(JsonNode window) {
        FormField throttle = FormField.of("throttle", RATE, "Copy rate per node", "The plan's throttle if empty.");
        FormField work = FormField.of("work", ONE_OF, "Allows", "All work if not set.")
                .withOptions(Options.of("all", "all work", "copy", "only copies and checks of data"));
        if (window.has("spans")) {
            return List.of(NAME, TIME_ZONE, work, throttle, APPLIES_TO);
        }
        if (window.has("cron")) {
            return List.of(
                    NAME,
                    TIME_ZONE,
                    FormField.of("cron", TEXT, "Opens", "A cron expression with five fields.")
                            .asRequired(),
                    FormField.of("lasts", DURATION, "Lasts", "").asRequired(),
                    work,
                    throttle,
                    APPLIES_TO);
        }
        Map<String, String> days = new LinkedHashMap<>();
        for (DayOfWeek day : DayOfWeek.values()) {
            days.put(day.name(), day.getDisplayName(TextStyle.SHORT, Locale.UK));
        }
        return List.of(
                NAME,
                TIME_ZONE,
                FormField.of("days", SOME_OF, "Days", "Every day if none is chosen.")
                        .withOptions(days),
                FormField.of("from", TIME, "Opens", "").asRequired(),
                FormField.of("to", TIME, "Closes", "An earlier time means the next day.")
                        .asRequired(),
                work,
                throttle,
                APPLIES_TO);
    }

    private List<FormField> listGeneralFields() {
        return List.of(
                FormField.of("deadline", DATE, "Deadline", "The last day of the program, in UTC."),
                FormField.of("limits.clusters", WHOLE_NUMBER, "Clusters at once", "In the whole fleet."),
                FormField.of("limits.onCall.people", WHOLE_NUMBER, "People on call", ""),
                FormField.of(
                        "limits.onCall.clustersEach",
                        WHOLE_NUMBER,
                        "Clusters per person",
                        "How many each person on call can watch."),
                FormField.of("failures.count", WHOLE_NUMBER, "Tolerated failures", "One more pauses every wave."),
                FormField.of("failures.share", PERCENT, "Tolerated share", "If both are set, the stricter applies."),
                FormField.of(
                        "pace.bytesPerSecondPerNode",
                        RATE,
                        "Copy rate per node",
                        "For estimates; the planner's if empty."),
                FormField.of("pace.preparation", DURATION, "Time before the copy", "Estimates assume at least this."),
                FormField.of("pace.completion", DURATION, "Time after the copy", "Estimates assume at least this."),
                FormField.of(
                        "pace.answers",
                        DURATION,
                        "Time to answer",
                        "Until answers are observed; a working day if empty."));
    }

    private Stream<String> listDimensions() {
        Stream<String> labels = fleet.stream()
                .flatMap(cluster -> cluster.traits().values().keySet().stream())
                .map(Dimension::word)
                .filter(word -> word.startsWith("label:"))
                .distinct()
                .sorted()
                .limit(MAX_SUGGESTIONS);
        return Stream.concat(DIMENSIONS.stream(), labels);
    }

    /** Returns the cluster properties that a condition can compare, in selector syntax. */
    public List<String> listProperties() {
        return Stream.concat(Stream.of("name", "nodes", "data"), listDimensions())
                .map(word -> word.matches("[\\w:./-]+")
                        ? word
                        : "label:" + ConditionRow.quote(word.substring("label:".length())))
                .toList();
    }

    /**
     * Returns values to suggest for conditions. Each key is a value that occurs in the fleet, such as {@code kafka},
     * and maps to its property, such as {@code kind}.
     */
    public Map<String, String> listSuggestedValues() {
        Map<String, String> suggestions = new LinkedHashMap<>();
        for (Dimension dimension : List.of(
                Dimension.KIND,
                Dimension.ENVIRONMENT,
                Dimension.TIER,
                Dimension.REGION,
                Dimension.TEAM,
                Dimension.CUSTOMER)) {
            fleet.stream()
                    .flatMap(cluster -> cluster.traits().valuesIn(dimension).stream())
                    .distinct()
                    .sorted()
                    .limit(MAX_SUGGESTIONS)
                    .forEach(value -> suggestions.putIfAbsent(ConditionRow.quoteIfNeeded(value), dimension.word()));
        }
        return suggestions;
    }
}
