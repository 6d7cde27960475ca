package io.convoy.lab.cassandraclients;

import io.convoy.lab.files.LabFiles;
import java.util.List;

/**
 * The results of a {@link TableDropper}, a test job that keeps creating and dropping tables.
 *
 * @param created the number of tables created
 * @param done the number of tables dropped
 * @param deferred how often the job was denied permission to change the schema, and retried later
 * @param refused how often the server refused a drop because of a guardrail or a missing permission
 * @param errors the number of other failed requests
 * @param messages the first few distinct messages of refusals and errors
 */
public record DropReport(long created, long done, long deferred, long refused, long errors, List<String> messages) {

    public DropReport {
        messages = List.copyOf(messages);
    }

    /** Returns the number of requests that were refused or failed. */
    public long failures() {
        return refused + errors;
    }

    public String toJson() {
        return LabFiles.toJson(this);
    }

    /** Returns a human-readable summary. */
    public String describe() {
        return "Table dropper: %d tables created, %d dropped, %d changes deferred, %d refused by the server, %d errors %s"
                .formatted(created, done, deferred, refused, errors, messages);
    }
}
