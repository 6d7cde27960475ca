package io.convoy.migration.execution.steps;

import io.convoy.migration.execution.notes.FreezeCycle;
import io.convoy.migration.execution.run.StreamGate;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.NoteStore;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.inject.Singleton;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.Predicate;

/** Puts the repair after a move behind a {@link CycleGate}. Its cycle is a note of the run that has moved the cluster. */
@Singleton
class AftercareCycles implements AftercareStreams {

    private final FreezeGaps gaps;
    private final NoteStore noteStore;

    AftercareCycles(FreezeGaps gaps, NoteStore noteStore) {
        this.gaps = gaps;
        this.noteStore = noteStore;
    }

    @Override
    public <T> T supervise(Poll poll, Function<StreamGate, T> work, Predicate<T> isLast) {
        if (poll.mayStart()) {
            // Committing the lease first lets this very poll start commands.
            updateCycle(poll, scope -> gaps.awaitLease(scope, false));
        }
        return updateCycle(poll, scope -> {
            CycleGate gate = new CycleGate(gaps, scope);
            T result = work.apply(gate);
            if (isLast.test(result)) {
                scope.notes().remove(FreezeCycle.keyOf(scope.name()));
            } else {
                gate.finishPoll(OptionalDouble.empty(), () -> true);
            }
            return result;
        });
    }

    private <T> T updateCycle(Poll poll, Function<CycleScope, T> update) {
        JsonNotes notes = noteStore.open(poll.run());
        T result = update.apply(new CycleScope(
                poll.cluster(), poll.run(), notes, FreezeCycle.AFTERCARE, poll.longestFreeze(), false, poll.now()));
        if (notes.hasChanges()) {
            QuarkusTransaction.requiringNew().run(() -> noteStore.save(poll.run(), notes));
        }
        return result;
    }
}
