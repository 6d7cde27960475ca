package io.convoy.migration.execution.guard;

import io.convoy.common.base.DeletionProof;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.Step;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Runs the checks against data loss ({@link DeletionGuard}) that apply to a migration step. Their result, the
 * <em>verdict</em>, lists the losses that could not be ruled out. It is stored in the run's notes (its key-value data),
 * so that an operator can accept each loss by name. A guard whose loss has been accepted is skipped.
 */
@Singleton
public class DeletionGuards {

    private final Checks checks;

    public DeletionGuards(Checks checks) {
        this.checks = checks;
    }

    /**
     * Runs the action unless a guard blocks the step. The action's context has a proof of what the applicable guards
     * cover, which is nothing if none applies.
     */
    public Outcome runIfSafe(Step step, Position position, StepContext context, Function<StepContext, Outcome> action) {
        return check(step, position, context)
                .orElseGet(() -> DeletionProof.issue(
                        subject -> checks.list(DeletionGuard.class, position).stream()
                                .anyMatch(guard -> guard.covers(subject, step, position)),
                        proof -> action.apply(context.withProof(proof))));
    }

    /** Returns the outcome of the first guard that blocks the step, or empty if the step may proceed. */
    public Optional<Outcome> check(Step step, Position position, StepContext context) {
        List<DeletionGuard> guards = checks.list(DeletionGuard.class, position);
        for (DeletionGuard guard : guards) {
            StepObjection risk = guard.describeRisk(step, position);
            if (isAccepted(risk, context.notes())) {
                continue;
            }
            // Store the worst possible loss before the check. If the check throws or has no result yet, an operator
            // must accept this loss to override the step.
            saveVerdict(position, context, List.of(risk));
            Optional<Outcome> blockingOutcome = guard.check(step, position, context);
            if (blockingOutcome.isPresent()) {
                List<StepObjection> losses = StepObjections.listIn(blockingOutcome.get()).stream()
                        .filter(StepObjection::isLoss)
                        .toList();
                if (!losses.isEmpty()) {
                    saveVerdict(position, context, losses);
                }
                return blockingOutcome;
            }
        }
        if (!guards.isEmpty()) {
            saveVerdict(position, context, List.of());
        }
        return Optional.empty();
    }

    /**
     * Lists the possible data losses that an operator still has to accept in order to override the step: those that the
     * guards found in the latest poll, or every possible loss if the step has not been polled yet.
     */
    public List<StepObjection> listUnacceptedLosses(Step step, Position position, RunNotes notes) {
        return notes.find(GuardVerdict.noteKey(position))
                .map(verdict -> verdict.losses().stream())
                .orElseGet(() -> checks.list(DeletionGuard.class, position).stream()
                        .map(guard -> guard.describeRisk(step, position)))
                .filter(loss -> !isAccepted(loss, notes))
                .toList();
    }

    /** Lists the data losses that the guards could not rule out in the latest poll of the run's current step. */
    public List<StepObjection> listUnprovenLosses(Position position, RunNotes notes) {
        return notes.find(GuardVerdict.noteKey(position))
                .map(GuardVerdict::losses)
                .orElse(List.of());
    }

    private static boolean isAccepted(StepObjection loss, RunNotes notes) {
        return Waiver.find(notes, StepObjection.Kind.LOSS, loss.name()).isPresent();
    }

    private static void saveVerdict(Position position, StepContext context, List<StepObjection> losses) {
        context.notes().put(GuardVerdict.noteKey(position), new GuardVerdict(losses));
    }
}
