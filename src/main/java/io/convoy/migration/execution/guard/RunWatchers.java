package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import io.quarkus.arc.All;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Adds the warnings of the {@link RunWatcher}s to the outcome of a step that is in progress. A watcher observes the
 * cluster across several steps of a migration, and alerts the operator without stopping the step.
 */
@Singleton
public class RunWatchers {

    private static final Logger LOG = Logger.getLogger(RunWatchers.class);
    private static final String WARNING_END = ". The step continues: ";

    private final List<RunWatcher> watchers;

    public RunWatchers(@All List<RunWatcher> watchers) {
        this.watchers = List.copyOf(watchers);
    }

    /**
     * Adds a watcher's warning, if there is one, to a waiting outcome. The outcome then asks for the operator's
     * attention, but keeps its progress and poll interval. Other outcomes get no warning, because they either
     * end the step or already alert the operator.
     */
    public Outcome addWarnings(Outcome outcome, Position position, StepContext context) {
        if (RestoredRecord.awaitsComparison(context.notes())) {
            // Some watchers change the cluster according to the position, which may be wrong.
            return outcome;
        }
        Outcome result = outcome;
        for (RunWatcher watcher : watchers) {
            Outcome observation = watchSafely(watcher, position, context).orElse(null);
            if (observation instanceof Outcome.Waiting work
                    && result instanceof Outcome.Blocked blocked
                    && work.checkAgainAfter().compareTo(blocked.checkAgainAfter()) < 0) {
                result = new Outcome.Blocked(blocked.reason(), work.checkAgainAfter());
            }
            if (observation instanceof Outcome.NeedsOperator warning && result instanceof Outcome.Waiting waiting) {
                Progress progress = waiting.progress();
                String detail = warning.progress().detail() + WARNING_END + progress.detail();
                result = new Outcome.NeedsOperator(
                        new Progress(
                                detail,
                                progress.fraction(),
                                progress.parts(),
                                Optional.empty(),
                                progress.gateClosure()),
                        warning.request(),
                        waiting.checkAgainAfter());
            }
        }
        return result;
    }

    /**
     * Calls a watcher, and logs any exception instead of throwing it. The step's handler has already acted on the
     * cluster in this poll, and an exception would lose the handler's outcome.
     */
    private static Optional<Outcome> watchSafely(RunWatcher watcher, Position position, StepContext context) {
        try {
            return watcher.watch(position, context);
        } catch (RuntimeException e) {
            LOG.warnf(e, "%s failed in run %s", watcher.getClass().getSimpleName(), context.run());
            return Optional.empty();
        }
    }

    /** Returns whether {@link #addWarnings} has added a warning to this progress. */
    public static boolean hasWarning(Progress progress) {
        return progress.detail().contains(WARNING_END);
    }
}
