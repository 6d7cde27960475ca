package io.convoy.migration.execution.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.convoy.migration.execution.condition.RunConditions;
import io.convoy.migration.execution.run.Run;
import java.util.List;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of a run's conditions. An instance of an earlier release writes the run without them, so they count only
 * while their epoch is the run's.
 */
record StoredConditions(long epoch, List<RunConditions.Report> reports) {

    private static final Logger LOG = Logger.getLogger(StoredConditions.class);

    static @Nullable String write(Run run) {
        List<RunConditions.Report> reports = run.conditions().reports();
        return reports.isEmpty() ? null : JsonStepMemory.write(new StoredConditions(run.epoch(), reports));
    }

    /** Ignores unreadable conditions, because the run must stay readable, and its next poll finds them again. */
    static RunConditions read(@Nullable String json, long runEpoch) {
        if (json == null) {
            return RunConditions.NONE;
        }
        try {
            return JsonStepMemory.read(json, StoredConditions.class)
                    .filter(stored -> stored.epoch == runEpoch)
                    .map(stored -> new RunConditions(stored.reports))
                    .orElse(RunConditions.NONE);
        } catch (JsonProcessingException e) {
            LOG.debugf(e, "The stored conditions of a run are unreadable");
            return RunConditions.NONE;
        }
    }
}
