package io.convoy.ui.program;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.convoy.program.form.ProgramSerializer;
import io.convoy.program.model.Program;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A form field for one number, duration or date in the program, which is the schedule of the fleet's migration.
 *
 * @param path the value's dotted path in the program, such as {@code waves.0.soak}
 * @param label the path with names instead of indexes, such as {@code waves › pilot › soak}
 */
record ProgramField(String path, String label, String value) {

    private static final JsonMapper JSON = new JsonMapper();
    private static final Set<String> EDITABLE_TEXT_KEYS =
            Set.of("order", "soak", "clusterSoak", "notBefore", "from", "to", "lasts");
    private static final int MAX_FIELDS = 150;

    static List<ProgramField> listEditable(Program program) {
        try {
            return collectFields(JSON.readTree(ProgramSerializer.toJson(program)), "", "")
                    .limit(MAX_FIELDS)
                    .toList();
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("The serialised program is not valid JSON", e);
        }
    }

    private static Stream<ProgramField> collectFields(JsonNode node, String path, String label) {
        if (node.isArray()) {
            return IntStream.range(0, node.size())
                    .boxed()
                    .flatMap(index -> collectFields(
                            node.get(index), path + index + ".", label + itemLabel(node.get(index), index) + " › "));
        }
        return node.properties().stream().flatMap(field -> toFields(field.getKey(), field.getValue(), path, label));
    }

    private static Stream<ProgramField> toFields(String key, JsonNode value, String path, String label) {
        return value.isNumber() || (value.isTextual() && EDITABLE_TEXT_KEYS.contains(key))
                ? Stream.of(new ProgramField(path + key, label + key, value.asText()))
                : collectFields(value, path + key + ".", label + key + " › ");
    }

    private static String itemLabel(JsonNode item, int index) {
        return item.path("name").asText(item.path("by").asText(String.valueOf(index + 1)));
    }

    /**
     * Returns the assignment {@code path=value} that applies a submitted value to the migration schedule, or empty if
     * the value is unchanged. A cleared field yields {@code path=null}, which removes the setting.
     */
    Optional<String> toChange(@Nullable String submittedValue) {
        return Optional.ofNullable(submittedValue)
                .map(String::strip)
                .filter(text -> !text.equals(value))
                .map(text -> path + "=" + (text.isEmpty() ? "null" : text));
    }
}
