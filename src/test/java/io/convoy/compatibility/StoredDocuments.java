package io.convoy.compatibility;

import static io.convoy.compatibility.Release.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.migration.execution.store.JsonStepMemory;
import io.convoy.migration.plan.document.PlanSerializer;
import io.convoy.migration.plan.model.ChangePlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads a fixture's plans and step memory with the current classes. */
final class StoredDocuments {

    private StoredDocuments() {}

    /** Lists what differs when each document is read and written again. */
    static List<String> findLosses(Release release, FixtureDatabase database) throws Exception {
        List<String> losses = new ArrayList<>();
        Map<String, JsonNode> plans = new HashMap<>();
        for (JsonNode row : database.query("select cluster, revision, document from plan")) {
            ChangePlan plan = PlanSerializer.fromYaml(text(row, "document"));
            JsonNode stored = Release.parseYaml(text(row, "document"));
            losses.addAll(AnswerComparison.findDifferences(
                    "plan of " + text(row, "cluster"), stored, Release.parseYaml(PlanSerializer.toYaml(plan))));
            plans.put(text(row, "cluster") + "/" + text(row, "revision"), stored);
        }
        List<JsonNode> memories = new ArrayList<>(release.readJsonLines("step-memory.jsonl"));
        memories.addAll(database.query("select r.cluster, r.plan_revision as revision, m.step, m.direction, m.memory"
                + " from step_memory m join run r on r.id = m.run"));
        assertThat(memories).isNotEmpty();
        Map<String, Class<?>> memoryTypes = new InterfaceDescription().findMemoryTypesByStep();
        for (JsonNode row : memories) {
            JsonNode plan = Objects.requireNonNull(plans.get(text(row, "cluster") + "/" + text(row, "revision")));
            String kind = findKind(plan, row);
            losses.addAll(findMemoryLosses("memory of " + kind, text(row, "memory"), memoryTypes.get(kind)));
        }
        return losses;
    }

    private static String findKind(JsonNode plan, JsonNode memory) {
        String pointer = text(memory, "direction").equals("FORWARD") ? "/apply/step" : "/undo/step/step";
        return plan.path("steps")
                .valueStream()
                .filter(step -> text(step, "id").equals(text(memory, "step")))
                .map(step -> step.at(pointer).asText())
                .findFirst()
                .orElseThrow();
    }

    private static List<String> findMemoryLosses(String path, String stored, @Nullable Class<?> type) {
        JsonStepMemory memory = new JsonStepMemory(Optional.of(stored));
        if (type == null) {
            return List.of("removed: " + path);
        }
        if (memory.deserialize(type.asSubclass(Record.class)).isEmpty()) {
            return List.of("unreadable: " + path + ": " + stored);
        }
        return AnswerComparison.findDifferences(
                path, Release.parse(stored), Release.parse(memory.currentJson().orElseThrow()));
    }
}
