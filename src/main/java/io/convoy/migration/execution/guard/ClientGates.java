package io.convoy.migration.execution.guard;

import io.convoy.common.database.DatabaseFailure;
import io.convoy.migration.execution.condition.Concern;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.Effect;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.condition.Transience;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.GateClosure;
import io.convoy.migration.execution.run.Interruption;
import io.convoy.migration.execution.run.InterruptionCause;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.PollMode;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.GeneralStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Keeps a client gate closed while one of its {@link ClientGateProof}s does not hold. The handler of a closed gate is
 * not called, so no question is asked, no webhook is called and a stored answer has no effect. A step that has begun
 * to move Kafka applications one by one winds down instead.
 */
public class ClientGates {

    private static final Logger LOG = Logger.getLogger(ClientGates.class);

    private static final String CLOSED = "The gate is closed: ";
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);

    private static final NoteKey<Opening> OPENING_KEY = new NoteKey<>("gates/start-opening", Opening.class);

    private final Checks checks;

    /** The epoch of the poll that has opened a start gate, and left the webhook's first call to the next poll. */
    record Opening(long epoch) {

        /** That poll's outcome and the next claim each raise the epoch by one. So would a lost poll between them. */
        boolean directlyPrecedes(Attempt attempt) {
            return attempt.epoch() == epoch + 2;
        }
    }

    public ClientGates(Checks checks) {
        this.checks = checks;
    }

    /**
     * Returns empty if the current step is an open gate, or no client gate at all.
     *
     * @param attempt the current attempt, with the progress of its previous poll
     */
    public Optional<Outcome> check(Position position, StepContext context, Attempt attempt) {
        Optional<ClientGate> gate = position.findClientGate();
        if (gate.isEmpty()) {
            return Optional.empty();
        }
        boolean wasOpen = wasOpen(attempt);
        Optional<DowntimeBound> bound = findBound(position, context);
        // Stopped clients wait at the later steps, where the bound applies. The start gate checks the proofs again.
        Optional<Outcome> closed = bound.filter(found -> found.areClientsStopping(gate.get(), context))
                        .isPresent()
                ? Optional.empty()
                : findClosure(gate.get(), mayHaveAsked(attempt, context), attempt, position, context);
        if (wasOpen
                && InterruptionCause.CLOSED_GATE.selectMode(gate.get().step().workToWindDown()) == PollMode.WIND_DOWN) {
            closed.map(ClientGates::toInterruption).ifPresent(context.windDown()::request);
        } else if (closed.isPresent()) {
            return closed;
        }
        // The opening is stored before the handler acts, so that a failed or lost webhook call cannot leave the gate
        // recorded as one that has never asked.
        boolean opens = attempt.findGateClosure().isPresent() || (bound.isPresent() && !wasOpen);
        if (opens && bound.isPresent() && gate.get().action() == ClientGate.Action.START) {
            // A fault before the next poll must not leave stopped clients neither asked nor free to return.
            if (!(gate.get().step() instanceof GeneralStep.Webhook)) {
                // A question is asked by storing it.
                return Optional.empty();
            }
            if (!wasOpen) {
                context.notes().put(OPENING_KEY, new Opening(attempt.epoch()));
            }
        }
        return opens ? Optional.of(Outcome.waiting("The gate opens", Duration.ZERO)) : Optional.empty();
    }

    /** Returns the bound of the step's downtime. A run without a complete record has none, because it cannot know where its clients have been. */
    public Optional<DowntimeBound> findBound(Position position, StepContext context) {
        return checks.list(DowntimeBound.class, position).stream()
                .filter(bound -> context.notes().isComplete()
                        && !StepObjections.isOverruled(context, new GateClosure(bound.name(), false).toObjection()))
                .findFirst();
    }

    private static boolean mayHaveAsked(Attempt attempt, StepContext context) {
        return wasOpen(attempt)
                && context.notes()
                        .find(OPENING_KEY)
                        .filter(opening -> opening.directlyPrecedes(attempt))
                        .isEmpty();
    }

    private static boolean wasOpen(Attempt attempt) {
        return attempt.findGateClosure()
                .map(GateClosure::wasOpen)
                .orElse(attempt.progress().isPresent() || attempt.number() > 1);
    }

    /**
     * Closes the gate in a poll that ends before its proofs are checked, which would otherwise announce it as open. A poll
     * that only stores notes, and is repeated at once, leaves the gate as it is.
     */
    public static Outcome closeUnchecked(Outcome outcome, Position position, StepContext context, Attempt attempt) {
        boolean isRepeatedAtOnce = outcome instanceof Outcome.Waiting wait
                && wait.checkAgainAfter().isZero();
        Optional<GateClosure> closure = attempt.findGateClosure().or(() -> position.findClientGate()
                .filter(gate -> !isRepeatedAtOnce)
                .map(gate -> GateClosure.ofPrecondition(mayHaveAsked(attempt, context))));
        if (closure.isEmpty()) {
            return outcome;
        }
        if (outcome instanceof Outcome.Waiting waiting) {
            return waiting.withProgress(markClosed(waiting.progress(), closure.get()));
        }
        if (outcome instanceof Outcome.Blocked blocked) {
            return closeUnchecked(blocked.toNeedsOperator(), position, context, attempt);
        }
        return outcome instanceof Outcome.NeedsOperator asking
                ? asking.withProgress(markClosed(asking.progress(), closure.get()))
                : outcome;
    }

    private static Interruption toInterruption(Outcome closed) {
        Progress progress = closed instanceof Outcome.Waiting waiting
                ? waiting.progress()
                : ((Outcome.NeedsOperator) closed).progress();
        return new Interruption(
                InterruptionCause.CLOSED_GATE, progress.detail(), closed.conditions(), StepObjections.listIn(closed));
    }

    private Optional<Outcome> findClosure(
            ClientGate gate, boolean wasOpen, Attempt attempt, Position position, StepContext context) {
        for (ClientGateProof proof : checks.list(ClientGateProof.class, position)) {
            GateClosure closure = new GateClosure(proof.name(), wasOpen);
            if (!StepObjections.isOverruled(context, closure.toObjection())) {
                Optional<Outcome> obstacle = checkSafely(proof, gate, position, context);
                if (obstacle.isPresent()) {
                    boolean wasBlocked = attempt.findGateClosure().equals(Optional.of(closure))
                            && attempt.progress().flatMap(Progress::request).isPresent();
                    return Optional.of(close(obstacle.get(), closure, wasBlocked, context));
                }
            }
        }
        return Optional.empty();
    }

    static Optional<Outcome> checkSafely(
            ClientGateProof proof, ClientGate gate, Position position, StepContext context) {
        try {
            return proof.check(gate, position, context);
        } catch (RuntimeException e) {
            if (DatabaseFailure.findIn(e).isPresent()) {
                throw e;
            }
            LOG.debugf(e, "The proof %s of run %s threw", proof.name(), context.run());
            return Optional.of(new Outcome.PollFailed(e.getMessage() == null ? e.toString() : e.getMessage()));
        }
    }

    /** Marks the outcome as that of a closed gate. It never fails the step, because the gate must open by itself. */
    private static Outcome close(Outcome obstacle, GateClosure closure, boolean wasBlocked, StepContext context) {
        if (obstacle instanceof Outcome.Waiting waiting) {
            Progress progress = markClosed(waiting.progress(), closure);
            return waiting.withProgress(progress)
                    .addCondition(RunCode.PROOF_PENDING.toCondition(
                            closure.toObjection().name(), progress.detail()));
        }
        Outcome.NeedsOperator blocked = toNeedsOperator(obstacle, closure);
        List<String> instructions = new ArrayList<>(blocked.request().instructions());
        List<StepObjection> objections = StepObjections.listIn(blocked);
        if (instructions.isEmpty()) {
            blocked.conditions().forEach(condition -> instructions.add(condition.remedy()));
        }
        if (objections.isEmpty()) {
            objections = List.of(closure.toObjection());
            if (!Transience.of(blocked.conditions().get(0)).mayPassByItself(wasBlocked)) {
                instructions.add("If this check is wrong: convoy waive "
                        + context.cluster().name() + " " + closure.toObjection().name() + " --reason REASON");
            }
        }
        return new Outcome.NeedsOperator(
                blocked.conditions().stream()
                        .map(condition -> condition.withEffect(Effect.CLOSE_GATE))
                        .toList(),
                markClosed(blocked.progress(), closure),
                OperatorRequest.ofCorrection(blocked.conditions().get(0).title(), instructions, objections),
                blocked.checkAgainAfter());
    }

    static Outcome.NeedsOperator toNeedsOperator(Outcome obstacle, GateClosure closure) {
        if (obstacle instanceof Outcome.NeedsOperator needsOperator) {
            return needsOperator;
        }
        if (obstacle instanceof Outcome.Blocked blocked) {
            return blocked.toNeedsOperator();
        }
        Condition failure = obstacle.conditions().get(0);
        String text = "The check '" + closure.proof() + "' failed and is repeated: " + failure.text();
        return new Outcome.Blocked(
                        failure.concern() == Concern.UNKNOWN
                                ? RunCode.CHECK_FAILED.toCondition(text)
                                : failure.withText(text),
                        RETRY_INTERVAL)
                .toNeedsOperator();
    }

    private static Progress markClosed(Progress progress, GateClosure closure) {
        return new Progress(
                CLOSED + progress.detail(),
                progress.fraction(),
                progress.parts(),
                Optional.empty(),
                Optional.of(closure),
                progress.advancedAt());
    }
}
