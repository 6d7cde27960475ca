package io.convoy.history.past;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.convoy.audit.AuditEntry;
import java.time.Instant;

/** An audit entry with its JSON details parsed. */
public record Act(long sequence, Instant at, String word, String subject, JsonNode details) {

    public static final String ADMITTED = "run.admitted";
    public static final String BEGUN = "step.begun";
    public static final String LAST = ".last";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String CLUSTER = "cluster:";

    /**
     * Parses an audit entry.
     *
     * @throws IllegalArgumentException if its details are not JSON
     */
    public static Act of(AuditEntry entry) {
        return new Act(
                entry.sequence(),
                entry.act().at(),
                entry.act().act(),
                entry.act().subject(),
                json(entry.act().details()));
    }

    public static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("it is not JSON: " + e.getOriginalMessage(), e);
        }
    }

    public boolean is(String other) {
        return word.equals(other);
    }

    /** Returns the subject as a cluster name, without the optional {@code cluster:} prefix. */
    public String cluster() {
        return subject.startsWith(CLUSTER) ? subject.substring(CLUSTER.length()) : subject;
    }

    public String text(String field) {
        return details.path(field).asText("");
    }

    public String run() {
        return text("run");
    }

    public Way way() {
        return text("direction").equals(Way.BACK.name()) ? Way.BACK : Way.FORWARD;
    }

    public String place() {
        return "entry " + sequence + " (" + at + ")";
    }
}
