package io.convoy.simulation.search;

import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.ClientDowntime;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.WorkInFlight;
import io.convoy.program.scheduling.store.HoldStore;
import io.convoy.simulation.SimulatedConvoy;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Checks that a run rests under a hold, outside its windows, and after its end. It does not ask the production's admission. */
final class RestInvariants {

    private static final Pattern STEP_CALL = Pattern.compile(
            "(?i)(orders|stops|deletes?|decommission|removeNode|rebuild|repairAsync|forceKeyspaceCleanup|ALTER KEYSPACE|electLeaders|alterPartitionReassignments|deleteTopics|unregisterBroker|calls the webhook)\\b");

    private final SimulatedConvoy convoy;
    private final Predicate<Instant> isClosed;
    private Optional<String> callAfterEnd = Optional.empty();

    RestInvariants(SimulatedConvoy convoy, Predicate<Instant> isClosed) {
        this.convoy = convoy;
        this.isClosed = isClosed;
    }

    /** Is called after every poll that has called a step. */
    void checkPoll(Position position, Instant polledAt, Attempt attempt) {
        boolean isForward = position.direction() == RunState.Direction.FORWARD;
        boolean isHeld = convoy.get(HoldStore.class).listHolds().stream()
                .anyMatch(hold -> polledAt.isBefore(hold.until().orElse(Instant.MAX)));
        if (!isHeld && !(isForward && isClosed.test(polledAt))) {
            return;
        }
        boolean hasBegun = attempt.startedAt().isBefore(polledAt);
        boolean mayClientsBeDown = ClientDowntime.findAt(position.plan().steps(), position.step())
                .filter(downtime -> !isForward || downtime.stop() < position.step() || hasBegun || attempt.number() > 1)
                .isPresent();
        boolean mayContinue = hasBegun
                && position.currentSteps().stream()
                        .anyMatch(step -> !step.canBeInterrupted()
                                || step.workToWindDown() != WorkInFlight.NONE
                                || (step.isWatch() && !isHeld));
        if (!mayClientsBeDown && !mayContinue) {
            throw Invariant.WINDOWS.violated(
                    isHeld ? "ignored-hold" : "ignored-window",
                    StepNames.nameOf(position) + (hasBegun ? " continues" : " begins") + " at " + polledAt);
        }
    }

    /** A run that has ended, also by an abandonment, may only have its leases restored. */
    void recordChange(String change) {
        if (convoy.state().isFinal() && STEP_CALL.matcher(change).lookingAt()) {
            callAfterEnd = Optional.of(change);
        }
    }

    void checkEnd() {
        if (callAfterEnd.isPresent()) {
            throw Invariant.PROTECTION.violated("call-after-end", callAfterEnd.get());
        }
    }
}
