package io.convoy.execution.engine;

import io.convoy.base.Actor;
import io.convoy.execution.run.Difference;
import io.convoy.execution.run.PointOfReturn;
import io.convoy.execution.run.Run;
import io.convoy.execution.run.RunRequest;
import io.convoy.execution.run.RunState;
import io.convoy.execution.run.RunState.Active;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The decision at the start of each poll of a run. {@link RunLedger} stores its effects. The first rule that applies
 * wins:
 *
 * <ol>
 * <li>An operator's request is applied, even while the run is on hold.
 * <li>Unreported drift is reported, unless an uninterruptible step is in progress.
 * <li>A hold, a window or a limit makes the run wait.
 * <li>During a rollback, a step with nothing to undo is skipped.
 * <li>The step's handler is called.
 * </ol>
 */
sealed interface Claim {

    Duration ASKS_AGAIN_AFTER = Duration.ofSeconds(1);

    String UNREADABLE =
            "Its plan cannot be read any more, so the run is stopped until that is fixed (./convoy status shows the"
                    + " problem)";

    /** Calls the step's handler. */
    record Call(Prospect prospect) implements Claim {}

    /** Changes the run's state without calling a handler. */
    record Move(RunState next, Actor by) implements Claim {}

    /** Stops the run so that an operator can review the drift. */
    record Tell(List<Difference> changes, RunState next) implements Claim {}

    /** Makes the run wait at its current step and polls it again soon. */
    record Withhold(RunState.Waiting next) implements Claim {}

    /** Rejects an operator's request that is no longer possible. The run continues. */
    record Refuse(Actor by, String why) implements Claim {}

    /** Stops polling the run until an operator acts on it. */
    record Rest() implements Claim {}

    /**
     * Returns the decision of the first rule that applies.
     *
     * @param context empty if the run has ended or its plan cannot be read
     */
    static Claim decide(Run run, Optional<RunRequest> request, Optional<Prospect> prospect, Instant now) {
        if (run.state().isFinal()) {
            return new Rest();
        }
        Active at = position(run);
        if (request.isPresent()) {
            return obey(at, request.get(), prospect);
        }
        if (!run.state().isDriven()) {
            return new Rest();
        }
        return prospect.map(seen -> goOn(at, seen, now)).orElseGet(() -> withhold(at, UNREADABLE, now));
    }

    private static Claim obey(Active at, RunRequest request, Optional<Prospect> prospect) {
        return switch (request.kind()) {
            case PAUSE -> new Move(at.paused("Paused by " + request.by()), request.by());
            case ROLL_BACK ->
                prospect.map(seen -> PointOfReturn.allows(seen.plan(), at)
                                ? new Move(at.rollBack(), request.by())
                                : new Refuse(request.by(), "The point of no return has been passed"))
                        .orElseGet(() -> new Refuse(request.by(), UNREADABLE));
        };
    }

    private static Claim goOn(Active at, Prospect seen, Instant now) {
        if (!seen.changes().isEmpty() && !seen.ahead().isInItsMidst()) {
            return new Tell(seen.changes(), at.gaveUp(Difference.words(seen.changes())));
        }
        if (seen.withheld().isPresent()) {
            return withhold(at, seen.withheld().get(), now);
        }
        if (seen.ahead().isWayBack() && !seen.hasSomethingToTakeBack()) {
            return new Move(at.stepCompleted(seen.plan().steps().size()), Actor.CONVOY);
        }
        return new Call(seen);
    }

    private static Claim withhold(Active at, String reason, Instant now) {
        return new Withhold(at.waits(now.plus(ASKS_AGAIN_AFTER), reason));
    }

    /** Returns the state of a run that has not ended. A pending run counts as being at its first step. */
    static Active position(Run run) {
        return run.state() instanceof RunState.Pending pending ? pending.started() : (Active) run.state();
    }
}
