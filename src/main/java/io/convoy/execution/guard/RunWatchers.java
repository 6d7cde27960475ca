package io.convoy.execution.guard;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.Progress;
import io.convoy.execution.run.StepContext;
import io.quarkus.arc.All;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/** Adds the warning of a {@link RunWatcher} to a step that is under way. */
@Singleton
public class RunWatchers {

    private static final Logger LOG = Logger.getLogger(RunWatchers.class);

    private final List<RunWatcher> watchers;

    public RunWatchers(@All List<RunWatcher> watchers) {
        this.watchers = List.copyOf(watchers);
    }

    /** A waiting step keeps its progress and its poll interval. Any other outcome either ends the step or calls the operator already. */
    public Outcome addWarnings(Outcome outcome, Position position, StepContext context) {
        Outcome result = outcome;
        for (RunWatcher watcher : watchers) {
            if (watch(watcher, position, context).orElse(null) instanceof Outcome.NeedsOperator warning
                    && result instanceof Outcome.Waiting waiting) {
                Progress progress = waiting.progress();
                String detail = warning.progress().detail() + ". The step continues: " + progress.detail();
                result = new Outcome.NeedsOperator(
                        new Progress(detail, progress.fraction(), progress.parts()),
                        warning.request(),
                        waiting.checkAgainAfter());
            }
        }
        return result;
    }

    /** The handler has acted already, so its outcome must be stored whatever becomes of a watcher. */
    private static Optional<Outcome> watch(RunWatcher watcher, Position position, StepContext context) {
        try {
            return watcher.watch(position, context);
        } catch (RuntimeException e) {
            LOG.warnf(e, "%s failed in run %s", watcher.getClass().getSimpleName(), context.run());
            return Optional.empty();
        }
    }
}
