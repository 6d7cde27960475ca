package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.Effect;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import java.time.Duration;
import java.util.List;

/** What all {@link RunWatcher}s have returned in one poll. */
public record WatcherFindings(List<Outcome> findings) {

    public WatcherFindings {
        findings = List.copyOf(findings);
    }

    /** Lists the conditions. A watcher never stops the step, so whatever needs a person is a warning. */
    public List<Condition> listConditions() {
        return findings.stream()
                .flatMap(finding -> finding.conditions().stream())
                .map(condition -> condition.effect() == Effect.WAIT ? condition : condition.withEffect(Effect.WARN))
                .toList();
    }

    /**
     * Adds every warning to the text and the request of an unfinished step, where its objections can be waived. The
     * outcome keeps its own conditions.
     */
    public Outcome addTo(Outcome outcome) {
        Outcome result = outcome instanceof Outcome.Blocked blocked ? pollInTimeForWork(blocked) : outcome;
        for (Outcome finding : findings) {
            if (finding instanceof Outcome.NeedsOperator warning
                    && !outcome.conditions().containsAll(warning.conditions())) {
                result = addWarning(result, warning);
            }
        }
        return result;
    }

    private Outcome pollInTimeForWork(Outcome.Blocked blocked) {
        Duration delay = blocked.checkAgainAfter();
        for (Outcome finding : findings) {
            if (finding instanceof Outcome.Waiting work
                    && work.checkAgainAfter().compareTo(delay) < 0) {
                delay = work.checkAgainAfter();
            }
        }
        return new Outcome.Blocked(blocked.condition(), delay);
    }

    private static Outcome addWarning(Outcome outcome, Outcome.NeedsOperator warning) {
        String text = warning.progress().detail();
        if (outcome instanceof Outcome.Waiting waiting) {
            Progress progress = waiting.progress();
            return new Outcome.NeedsOperator(
                    waiting.conditions(),
                    progress.withDetail(text + ". The step continues: " + progress.detail()),
                    warning.request(),
                    waiting.checkAgainAfter());
        }
        if (outcome instanceof Outcome.Blocked blocked) {
            return addWarning(blocked.toNeedsOperator(), warning);
        }
        if (outcome instanceof Outcome.NeedsOperator asking) {
            return new Outcome.NeedsOperator(
                    asking.conditions(),
                    asking.progress().withDetail(asking.progress().detail() + " (Warning: " + text + ")"),
                    asking.request().withObjectionsOf(warning.request()),
                    asking.checkAgainAfter());
        }
        return outcome;
    }
}
