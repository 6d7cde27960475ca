package io.convoy.kafka.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/**
 * A MirrorMaker task or connector that has failed while its process keeps running.
 *
 * @param task the name of the task or connector, for example {@code MirrorSourceConnector-0}
 * @param worker the worker on which it ran, for example {@code 10.0.0.1:8083/old->new}
 * @param reason the root cause, without the stack trace
 * @param failedAt when it failed
 */
public record MirrorFailure(String task, String worker, String reason, Instant since) {

    private static final String CAUSE = "Caused by: ";
    private static final int LONGEST = 300;

    /** Returns the topic in the target cluster in which Kafka Connect stores the status of each task and connector. */
    static String topic(String source) {
        return "mm2-status." + source + ".internal";
    }

    /** Replays the status topic and retains the tasks and connectors whose latest status is a failure. */
    static final class Reading {

        private static final ObjectMapper JSON = new ObjectMapper();

        private final Map<String, MirrorFailure> failed = new TreeMap<>();

        /**
         * Applies one status record, with a key such as {@code status-task-MirrorSourceConnector-0} and a value such as
         * {@code {"state":"FAILED","trace":…}}.
         */
        void add(ConsumerRecord<byte[], byte @Nullable []> written) {
            String part =
                    new String(written.key(), StandardCharsets.UTF_8).replaceFirst("^status-(task|connector)-", "");
            byte[] value = written.value();
            JsonNode status = value == null ? JSON.missingNode() : parsed(value);
            if (status.path("state").asText().equals("FAILED")) {
                Instant since = Instant.ofEpochMilli(written.timestamp());
                failed.put(
                        part,
                        new MirrorFailure(
                                part,
                                status.path("worker_id").asText(),
                                cause(status.path("trace").asText()),
                                since));
            } else {
                failed.remove(part);
            }
        }

        private static JsonNode parsed(byte[] value) {
            try {
                return JSON.readTree(value);
            } catch (JsonProcessingException e) {
                throw new IllegalStateException("MirrorMaker writes its state in an unknown format", e);
            } catch (IOException e) {
                throw new IllegalStateException("Bytes in memory could not be read", e);
            }
        }

        private static String cause(String trace) {
            int last = trace.lastIndexOf(CAUSE);
            String line = trace.substring(last < 0 ? 0 : last + CAUSE.length())
                    .lines()
                    .findFirst()
                    .orElse("no reason given");
            String named = line.replaceFirst("^(\\w+\\.)+", "");
            return named.substring(0, Math.min(LONGEST, named.length()));
        }

        /** Returns the most recent failure, if there is one. */
        Optional<MirrorFailure> latest() {
            return failed.values().stream().max(Comparator.comparing(MirrorFailure::since));
        }
    }
}
