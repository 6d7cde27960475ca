package io.convoy.lab.servers;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.apache.kafka.common.Uuid;

/**
 * Derives Kafka cluster ids and log directory ids from text, so that the ids of a local test cluster are known before
 * it starts.
 */
public final class DeterministicKafkaIds {

    private DeterministicKafkaIds() {}

    /** Returns a Kafka UUID that is always the same for the same text. */
    public static String derivedFrom(String text) {
        UUID hash = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
        String id = new Uuid(hash.getMostSignificantBits(), hash.getLeastSignificantBits()).toString();
        // Kafka's tools would parse an id that starts with a hyphen as an option.
        return id.startsWith("-") ? derivedFrom(text + "'") : id;
    }
}
