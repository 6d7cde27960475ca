package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.StepContext;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The topic settings that one step has changed in the destination, for its evidence. */
record SettingChanges(List<String> changes) {

    private static final NoteKey<SettingChanges> KEY = new NoteKey<>("kafka/changed-settings", SettingChanges.class);

    static void record(
            Map<String, Map<String, String>> newSettings, List<TopicDefinition> before, StepContext context) {
        Set<String> changes = new TreeSet<>(load(context));
        for (TopicDefinition topic : before) {
            newSettings
                    .getOrDefault(topic.name(), Map.of())
                    .forEach((key, value) -> changes.add(key + " of " + topic.name() + " from "
                            + topic.settings().get(key) + " to " + value));
        }
        context.notes().put(KEY.child(context.step()), new SettingChanges(List.copyOf(changes)));
    }

    /** Returns the step's line of evidence, or an empty string, and removes the note. */
    static String takeEvidence(StepContext context) {
        List<String> changes = load(context);
        context.notes().remove(KEY.child(context.step()));
        return changes.isEmpty() ? "" : "Changed: " + MigrationBlocker.abbreviateList(changes);
    }

    /** Returns the line of evidence about the settings that still differ, or an empty string. */
    static String describeKept(List<TopicDefinition> desired, List<TopicDefinition> actual, int brokerCount) {
        List<String> kept = TopicDiff.of(desired, actual, brokerCount).toConfigure().entrySet().stream()
                .flatMap(topic -> topic.getValue().keySet().stream().map(key -> key + " of " + topic.getKey()))
                .toList();
        return kept.isEmpty()
                ? ""
                : "Left different, after a writer's release or a waiver: " + MigrationBlocker.abbreviateList(kept);
    }

    private static List<String> load(StepContext context) {
        return context.notes()
                .find(KEY.child(context.step()))
                .map(SettingChanges::changes)
                .orElse(List.of());
    }
}
