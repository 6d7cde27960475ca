package io.convoy.audit;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.convoy.base.Actor;
import java.io.IOException;
import java.time.Instant;

/**
 * An audit entry reduced to its sequence number, time, actor and comment.
 *
 * @param comment the actor's comment; may be empty
 */
public record AuditMark(long sequence, Instant at, Actor actor, String comment) {

    private static final JsonFactory JSON = new JsonFactory();

    /**
     * Reads the comment from the beginning of an entry's JSON details. The keys are sorted, so the comment comes first
     * and the rest may be truncated.
     */
    static String comment(String beginning) {
        try (JsonParser details = JSON.createParser(beginning)) {
            boolean found = details.nextToken() == JsonToken.START_OBJECT
                    && details.nextToken() == JsonToken.FIELD_NAME
                    && details.getText().equals("comment")
                    && details.nextToken() == JsonToken.VALUE_STRING;
            return found ? details.getText() : "";
        } catch (IOException e) {
            return "";
        }
    }
}
