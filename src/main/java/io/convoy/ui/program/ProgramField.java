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
 * A form field for one number, duration or date in the program.
 *
 * @param path the field's path in a what-if change, such as {@code waves.0.soak}
 * @param label the path with names instead of indexes, such as {@code waves › pilot › soak}
 */
record ProgramField(String path, String label, String value) {

    private static final JsonMapper JSON = new JsonMapper();
    private static final Set<String> TEXTS = Set.of("order", "soak", "clusterSoak", "notBefore", "from", "to", "lasts");
    private static final int MOST = 150;

    static List<ProgramField> of(Program program) {
        try {
            return within(JSON.readTree(ProgramSerializer.toJson(program)), "", "")
                    .limit(MOST)
                    .toList();
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("A program is written as JSON", e);
        }
    }

    private static Stream<ProgramField> within(JsonNode node, String path, String label) {
        if (node.isArray()) {
            return IntStream.range(0, node.size())
                    .boxed()
                    .flatMap(place ->
                            within(node.get(place), path + place + ".", label + name(node.get(place), place) + " › "));
        }
        return node.properties().stream().flatMap(field -> field(field.getKey(), field.getValue(), path, label));
    }

    private static Stream<ProgramField> field(String key, JsonNode value, String path, String label) {
        return value.isNumber() || (value.isTextual() && TEXTS.contains(key))
                ? Stream.of(new ProgramField(path + key, label + key, value.asText()))
                : within(value, path + key + ".", label + key + " › ");
    }

    private static String name(JsonNode item, int place) {
        return item.path("name").asText(item.path("by").asText(String.valueOf(place + 1)));
    }

    /**
     * Returns the what-if change for a submitted value, or empty if it is unchanged. An emptied field is removed from
     * the program.
     */
    Optional<String> change(@Nullable String sent) {
        return Optional.ofNullable(sent)
                .map(String::strip)
                .filter(text -> !text.equals(value))
                .map(text -> path + "=" + (text.isEmpty() ? "null" : text));
    }
}
