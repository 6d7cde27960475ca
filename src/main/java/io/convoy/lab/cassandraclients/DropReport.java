package io.convoy.lab.cassandraclients;

import io.convoy.lab.files.StoredFile;
import java.util.List;

/**
 * What became of a customer's drops.
 *
 * @param ungranted tables that were made or dropped, but whose maker's rights could not be written; those that were made stay
 * @param done tables dropped
 * @param deferred times that permission was not given; the job tried again later
 * @param refused times that the server refused, by a guardrail or for want of a right
 * @param errors other failures, of any of its requests
 * @param messages the first few different ones, of refusals and of errors
 */
public record DropReport(
        long created, long ungranted, long done, long deferred, long refused, long errors, List<String> messages) {

    public DropReport {
        messages = List.copyOf(messages);
    }

    public String json() {
        return StoredFile.json(this);
    }

    /** For people. */
    public String text() {
        return "Table dropper: %d tables created, %d whose rights could not be written, %d dropped, %d drops deferred, %d refused by the server, %d errors %s"
                .formatted(created, ungranted, done, deferred, refused, errors, messages);
    }
}
