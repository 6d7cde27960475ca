package io.convoy.history.past;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * A cluster's attributes as recorded in the audit entry of its admission.
 *
 * @param traits the cluster's values in each dimension, such as its regions
 */
public record SubjectThen(String name, long nodes, long dataBytes, Map<String, Set<String>> traits) {

    public SubjectThen {
        traits = Map.copyOf(traits);
    }

    public static SubjectThen of(Act admitted) {
        Map<String, Set<String>> traits = new HashMap<>();
        admitted.details().path("traits").properties().forEach(dimension -> {
            Set<String> values = new HashSet<>();
            dimension.getValue().forEach(value -> values.add(value.asText()));
            traits.put(dimension.getKey(), values);
        });
        JsonNode details = admitted.details();
        return new SubjectThen(
                admitted.cluster(),
                details.path("nodes").asLong(),
                details.path("data").asLong(),
                traits);
    }

    public Set<String> in(String dimension) {
        return traits.getOrDefault(dimension, Set.of());
    }

    boolean shares(String dimension, SubjectThen other) {
        return in(dimension).stream().anyMatch(other.in(dimension)::contains);
    }
}
