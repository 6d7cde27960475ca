package io.convoy.migration.execution.run;

import io.convoy.migration.execution.condition.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Asks the handler, for one poll, to start nothing new, and takes its answer. The run may rest after the poll unless the
 * handler reports work in flight. A handler that is not reached, because a check blocks it, therefore delays no pause.
 */
public final class WindDown {

    private final List<Interruption> interruptions;
    private final boolean endsWhenSafe;
    private final boolean isOnlyWatching;
    private boolean hasWorkInFlight;

    /** {@code endsWhenSafe} is false if the step is polled to its end whatever its handler reports, as in a downtime. */
    public WindDown(List<Interruption> interruptions, boolean endsWhenSafe) {
        this(interruptions, endsWhenSafe, false);
    }

    private WindDown(List<Interruption> interruptions, boolean endsWhenSafe, boolean isOnlyWatching) {
        this.interruptions = new ArrayList<>(interruptions);
        this.endsWhenSafe = endsWhenSafe;
        this.isOnlyWatching = isOnlyWatching;
    }

    public static WindDown ofWatch(List<Interruption> interruptions) {
        return new WindDown(interruptions, false, true);
    }

    public static WindDown notRequested() {
        return new WindDown(List.of(), false);
    }

    /** Adds an interruption that was found after the claim. */
    public void request(Interruption interruption) {
        interruptions.add(0, interruption);
    }

    public boolean isRequested() {
        return !interruptions.isEmpty();
    }

    /** Returns whether the poll has the mode {@link PollMode#WATCH}. */
    public boolean isOnlyWatching() {
        return isOnlyWatching;
    }

    /** Returns whether a person waits for the run to stop. */
    public boolean isForPause() {
        return find(InterruptionCause.RUN_PAUSE)
                .or(() -> find(InterruptionCause.WAVE_PAUSE))
                .isPresent();
    }

    public Optional<Interruption> find(InterruptionCause cause) {
        return interruptions.stream()
                .filter(interruption -> interruption.cause() == cause)
                .findFirst();
    }

    public Optional<String> findReasonForOwners() {
        return interruptions.stream().findFirst().map(Interruption::describeForOwners);
    }

    /** Adds the conditions of a closed gate, whose outcome the handler's has replaced. */
    public List<Condition> addGateConditions(List<Condition> others) {
        return Stream.concat(
                        find(InterruptionCause.CLOSED_GATE).stream().flatMap(gate -> gate.conditions().stream()),
                        others.stream())
                .toList();
    }

    public void reportWorkInFlight() {
        hasWorkInFlight = true;
    }

    /** A failed poll says nothing about the work, so it is repeated. Only the run's own pause does not wait for that. */
    public boolean mayRestAfter(Outcome outcome) {
        return endsWhenSafe
                && (outcome instanceof Outcome.PollFailed
                        ? find(InterruptionCause.RUN_PAUSE).isPresent()
                        : !hasWorkInFlight);
    }
}
