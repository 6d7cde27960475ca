package io.convoy.migration.execution.run;

import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of a run. Each state offers only its legal transitions:
 *
 * <ul>
 * <li>{@code Pending} becomes {@code Running}, which advances step by step to {@code Succeeded}.
 * <li>{@code Waiting}, {@code Paused} and {@code NeedsAttention} interrupt a run, which later continues at the same
 * step and in the same direction.
 * <li>A run that is running or interrupted can become {@code RollingBack}, which undoes its steps one by one and ends
 * in {@code RolledBack}.
 * <li>Every state that is not final can become {@code Abandoned}.
 * </ul>
 *
 * <p>The {@code step} of a state is the index of the step that is next or in progress.
 */
public sealed interface RunState {

    /** The direction in which a run passes through its steps. */
    enum Direction {
        FORWARD,
        BACK;

        public String selectTitle(PlannedStep planned) {
            return this == FORWARD || planned.undo().step().isEmpty()
                    ? planned.title()
                    : planned.undo().summarize();
        }

        /**
         * Returns the step to execute in this direction: the planned step itself when going forwards, and its undo
         * step, if any, during a rollback.
         */
        public Optional<Step> selectStep(PlannedStep planned) {
            return this == FORWARD
                    ? Optional.of(planned.apply())
                    : planned.undo().step();
        }

        /** Returns the client gate that the step to execute in this direction is, if it is one. */
        public Optional<ClientGate> selectClientGate(PlannedStep planned) {
            return this == FORWARD ? ClientGate.ofStep(planned) : ClientGate.ofUndo(planned);
        }
    }

    /**
     * Returns whether the run is moving forwards or rolling back. The result is {@code FORWARD} before the run starts
     * and after it ends.
     */
    default Direction currentDirection() {
        return this instanceof Active active ? active.direction() : Direction.FORWARD;
    }

    /** The run has been created but has not started a step. */
    record Pending() implements RunState {
        public Running started() {
            return new Running(0);
        }
    }

    /** A state in which the run is at a step and operators can act on it. */
    sealed interface Active extends RunState {
        int step();

        Direction direction();

        /** Returns the state in which the run stays at this step until its next poll at the given time. */
        default Waiting waits(Instant until, String reason) {
            return new Waiting(step(), direction(), until, reason);
        }

        default Paused paused(String reason) {
            return new Paused(step(), direction(), reason);
        }

        default NeedsAttention needsAttention(String reason) {
            return new NeedsAttention(step(), direction(), reason);
        }

        default Active resume() {
            return inProgressAt(step(), direction());
        }

        /** Starts a rollback, which undoes the current step and then the earlier ones. */
        default RollingBack rollBack() {
            return new RollingBack(step());
        }

        /** Returns the state that follows once the current step is complete in the current direction. */
        default RunState stepCompleted(int stepCount) {
            if (direction() == Direction.FORWARD) {
                return step() + 1 < stepCount ? new Running(step() + 1) : new Succeeded();
            }
            return step() > 0 ? new RollingBack(step() - 1) : new RolledBack();
        }
    }

    /** The run executes its steps forwards. */
    record Running(int step) implements Active {
        @Override
        public Direction direction() {
            return Direction.FORWARD;
        }
    }

    /** The run waits for a long operation on the cluster or for a condition. */
    record Waiting(int step, Direction direction, Instant until, String reason) implements Active {}

    /** An operator has stopped the run at a safe point. {@link Active#resume} continues it. */
    record Paused(int step, Direction direction, String reason) implements Active {}

    /** The run undoes its steps in reverse order. */
    record RollingBack(int step) implements Active {
        @Override
        public Direction direction() {
            return Direction.BACK;
        }
    }

    /** The run cannot continue without an operator. {@link Active#resume} retries the same step. */
    record NeedsAttention(int step, Direction direction, String reason) implements Active {}

    /** Every step is done. */
    record Succeeded() implements RunState {}

    /** Every step that was started has been undone. */
    record RolledBack() implements RunState {}

    /** An operator has ended the run at its current step. Its steps are neither finished nor undone. */
    record Abandoned(String reason) implements RunState {}

    default boolean isFinal() {
        return this instanceof Succeeded || this instanceof RolledBack || this instanceof Abandoned;
    }

    /** Returns whether Convoy keeps polling the run in this state, without an operator's command. */
    default boolean isDriven() {
        return this instanceof Pending
                || this instanceof Running
                || this instanceof Waiting
                || this instanceof RollingBack;
    }

    /** Returns the state's name in the API and the database, for example {@code NEEDS_ATTENTION}. */
    default String word() {
        return wordOf(getClass());
    }

    /** Returns the {@link #word} of every state. */
    static List<String> listWords() {
        return Stream.of(RunState.class, Active.class)
                .flatMap(type -> Stream.of(type.getPermittedSubclasses()))
                .filter(Class::isRecord)
                .map(RunState::wordOf)
                .sorted()
                .toList();
    }

    private static String wordOf(Class<?> type) {
        return type.getSimpleName().replaceAll("(?<=[a-z])(?=[A-Z])", "_").toUpperCase(Locale.ROOT);
    }

    /** Returns why the run is in this state, or an empty string if the state needs no explanation. */
    default String reason() {
        if (this instanceof Waiting waiting) {
            return waiting.reason;
        }
        if (this instanceof Abandoned abandoned) {
            return abandoned.reason;
        }
        if (this instanceof Paused paused) {
            return paused.reason;
        }
        return this instanceof NeedsAttention attention ? attention.reason : "";
    }

    static Active inProgressAt(int step, Direction direction) {
        return direction == Direction.FORWARD ? new Running(step) : new RollingBack(step);
    }
}
