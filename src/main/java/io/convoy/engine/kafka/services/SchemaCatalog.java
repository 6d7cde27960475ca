package io.convoy.engine.kafka.services;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.convoy.common.base.Digest;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The schemas of a registry, including soft-deleted ones, keyed by {@code SUBJECT/VERSION}. */
public record SchemaCatalog(Map<String, Schema> versions) {

    static final SchemaCatalog EMPTY = new SchemaCatalog(Map.of());

    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    public SchemaCatalog {
        versions = Collections.unmodifiableMap(new TreeMap<>(versions));
    }

    /**
     * One version of a subject.
     *
     * @param id the schema id that Kafka records carry
     * @param digest a short digest of the schema's text that ignores formatting
     * @param contextDigest a short digest of its type and references; empty if an earlier release has read the schema
     */
    record Schema(long id, String digest, Optional<String> contextDigest) {

        /** Parses an answer of the REST API, or a record of the schemas topic. Both have the same fields. */
        static Schema parse(JsonNode version) {
            return new Schema(
                    version.path("id").asLong(),
                    Digest.of(removeLayout(version.path("schema").asText())).brief(),
                    Optional.of(Digest.of(describeContext(version)).brief()));
        }

        /** Registries omit the type of an Avro schema, and an empty list of references. */
        private static String describeContext(JsonNode version) {
            return version.path("schemaType").asText("AVRO")
                    + version.path("references")
                            .valueStream()
                            .map(reference -> reference.path("name") + " " + reference.path("subject") + " "
                                    + reference.path("version").asInt())
                            .sorted()
                            .toList();
        }

        private static String removeLayout(String text) {
            try {
                return JSON.readTree(text).toString();
            } catch (JsonProcessingException e) {
                // Protobuf schemas are not JSON.
                return text.replaceAll("\\s+", " ").strip();
            }
        }
    }

    static String keyOf(String subject, int version) {
        return subject + "/" + version;
    }

    /**
     * Reads the topic in which Confluent's registry or Karapace stores its schemas. Like a registry, it skips records
     * that it cannot parse.
     */
    static SchemaCatalog readTopic(TopicAndGroupAdmin kafka, String topic) {
        Map<String, Schema> versions = new TreeMap<>();
        kafka.readTopic(topic, record -> applyRecord(record.key(), record.value(), versions));
        return new SchemaCatalog(versions);
    }

    static void applyRecord(byte @Nullable [] keyBytes, byte @Nullable [] valueBytes, Map<String, Schema> versions) {
        parseJson(keyBytes)
                .filter(key -> key.path("keytype").asText().equals("SCHEMA"))
                .ifPresent(key -> {
                    String name = keyOf(
                            key.path("subject").asText(), key.path("version").asInt());
                    if (valueBytes == null) {
                        versions.remove(name);
                    }
                    parseJson(valueBytes).ifPresent(value -> versions.put(name, Schema.parse(value)));
                });
    }

    private static Optional<JsonNode> parseJson(byte @Nullable [] bytes) {
        try {
            return bytes == null ? Optional.empty() : Optional.of(JSON.readTree(bytes));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Adds the versions that only the other catalog has. */
    SchemaCatalog merge(SchemaCatalog other) {
        Map<String, Schema> merged = new TreeMap<>(other.versions);
        merged.putAll(versions);
        return new SchemaCatalog(merged);
    }

    /** Describes each version of this catalog that the moved registry lacks, or has with another id or content. */
    List<String> findDifferences(SchemaCatalog moved) {
        List<String> differences = new ArrayList<>();
        versions.forEach((name, before) -> {
            Schema after = moved.versions.get(name);
            if (after == null) {
                differences.add(name + " (id " + before.id() + ") is missing");
            } else if (after.id() != before.id()) {
                differences.add(name + " has id " + after.id() + " instead of " + before.id());
            } else if (!after.digest().equals(before.digest())) {
                differences.add(name + " (id " + before.id() + ") is another schema");
            } else if (before.contextDigest().isPresent()
                    && after.contextDigest().isPresent()
                    && !after.contextDigest().equals(before.contextDigest())) {
                differences.add(name + " (id " + before.id() + ") has another type or other references");
            }
        });
        return differences;
    }
}
