package io.convoy.cassandra.reaper;

import java.util.Optional;
import java.util.UUID;

/**
 * The stored state of the repair of one keyspace through Reaper.
 *
 * @param cause the unique text with which the repair run is created, so that it can be found if Reaper's answer is lost
 * @param mayResume whether Convoy has paused the run or has reported its error. Convoy never resumes a run that Reaper's
 *     own operator has paused.
 */
public record ReaperRepairProgress(String cause, Optional<String> runId, boolean mayResume) {

    public static ReaperRepairProgress start() {
        return new ReaperRepairProgress("Aftercare of a migration " + UUID.randomUUID(), Optional.empty(), false);
    }

    ReaperRepairProgress withRun(String id, boolean mayResumeRun) {
        return new ReaperRepairProgress(cause, Optional.of(id), mayResumeRun);
    }
}
