package io.convoy.migration.execution.run;

import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.ConditionCode;
import io.convoy.migration.execution.condition.Effect;
import io.convoy.migration.execution.condition.RunCode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** The result of one poll of a step, as its handler or one of its checks reports it. */
public sealed interface Outcome {

    /** Returns what is wrong, or what the step waits for. Work that simply proceeds has no condition. */
    default List<Condition> conditions() {
        return List.of();
    }

    /**
     * The cluster has reached the step's target state.
     *
     * @param evidence the observations, written for an auditor
     */
    record Done(List<String> evidence) implements Outcome {
        public Done {
            evidence = List.copyOf(evidence);
        }
    }

    /**
     * A long operation is in progress on the cluster, or a condition is not met yet.
     *
     * @param suspendsTimeLimit whether the wait has an end of its own, and does not count against the step's time limit
     */
    record Waiting(Progress progress, Duration checkAgainAfter, boolean suspendsTimeLimit, List<Condition> conditions)
            implements Outcome {
        public Waiting {
            conditions = List.copyOf(conditions);
        }

        public Waiting(Progress progress, Duration checkAgainAfter) {
            this(progress, checkAgainAfter, false);
        }

        public Waiting(Progress progress, Duration checkAgainAfter, boolean suspendsTimeLimit) {
            this(progress, checkAgainAfter, suspendsTimeLimit, List.of());
        }

        public Waiting withProgress(Progress newProgress) {
            return new Waiting(newProgress, checkAgainAfter, suspendsTimeLimit, conditions);
        }

        public Waiting withDelay(Duration delay) {
            return new Waiting(progress, delay, suspendsTimeLimit, conditions);
        }

        public Waiting addCondition(Condition condition) {
            return new Waiting(
                    progress,
                    checkAgainAfter,
                    suspendsTimeLimit,
                    Stream.concat(conditions.stream(), Stream.of(condition)).toList());
        }
    }

    /**
     * Only an operator can unblock the step, for example by confirming it or by fixing the cause of a failed preflight
     * check. The step is still polled meanwhile.
     */
    record Blocked(Condition condition, Duration checkAgainAfter) implements Outcome {

        public Blocked(ConditionCode code, String reason, Duration checkAgainAfter) {
            this(code.toCondition(reason), checkAgainAfter);
        }

        public String reason() {
            return condition.text();
        }

        @Override
        public List<Condition> conditions() {
            return List.of(condition);
        }

        /** Returns the same obstacle as a request for its correction. */
        public NeedsOperator toNeedsOperator() {
            return new NeedsOperator(
                    conditions(),
                    Progress.unmeasured(reason()),
                    OperatorRequest.ofCorrection(condition.title(), List.of(), List.of()),
                    checkAgainAfter);
        }
    }

    /**
     * The operator has to do something by hand. The wait has no time limit, and the request is displayed with the run.
     */
    record NeedsOperator(
            List<Condition> conditions, Progress progress, OperatorRequest request, Duration checkAgainAfter)
            implements Outcome {

        public NeedsOperator {
            conditions = List.copyOf(conditions);
        }

        public NeedsOperator(ConditionCode code, Progress progress, OperatorRequest request, Duration checkAgainAfter) {
            this(List.of(request.toCondition(code, progress.detail())), progress, request, checkAgainAfter);
        }

        /**
         * Creates an outcome that waits for the operator to follow the instructions. No confirmation is needed, because
         * the step detects the result by itself.
         */
        public static NeedsOperator of(
                ConditionCode code, String summary, List<String> instructions, Duration checkAgainAfter) {
            return of(code, code.definition().title(), summary, instructions, checkAgainAfter);
        }

        public static NeedsOperator of(
                ConditionCode code, String title, String summary, List<String> instructions, Duration checkAgainAfter) {
            return new NeedsOperator(
                    code, Progress.unmeasured(summary), OperatorRequest.ofAction(title, instructions), checkAgainAfter);
        }

        public NeedsOperator withProgress(Progress newProgress) {
            return new NeedsOperator(conditions, newProgress, request, checkAgainAfter);
        }

        public NeedsOperator withDelay(Duration delay) {
            return new NeedsOperator(conditions, progress, request, delay);
        }

        /** Returns a copy that also has the other outcome's conditions, instructions and objections. */
        public NeedsOperator withObjectionsOf(NeedsOperator other) {
            return new NeedsOperator(
                    Stream.concat(conditions.stream(), other.conditions.stream())
                            .toList(),
                    progress,
                    request.withObjectionsOf(other.request),
                    checkAgainAfter);
        }
    }

    /**
     * The attempt failed.
     *
     * @param condition the cause; only its first line is logged, so text from external systems belongs on later lines
     * @param retryable whether another attempt may succeed
     */
    record Failed(Condition condition, boolean retryable) implements Outcome {

        /** Creates a failure whose effect on clients and data is unknown. */
        public Failed(String reason, boolean retryable) {
            this(RunCode.STEP_FAILED.toCondition(reason), retryable);
        }

        public String reason() {
            return condition.text();
        }

        @Override
        public List<Condition> conditions() {
            return List.of(condition);
        }
    }

    /**
     * The poll failed, because a system was unreachable or the handler threw an exception. The step's state is unknown,
     * and operations on the cluster continue.
     *
     * @param reason the cause; only its first line is logged
     */
    record PollFailed(String reason) implements Outcome {

        @Override
        public List<Condition> conditions() {
            return List.of(RunCode.POLL_FAILED.toCondition(reason));
        }
    }

    static Outcome done(String... evidence) {
        return new Done(List.of(evidence));
    }

    /** Creates a wait for something that passes by itself, so that no person is asked and no waiver is offered. */
    static Outcome waiting(ConditionCode code, String detail, Duration checkAgainAfter) {
        return new Waiting(Progress.unmeasured(detail), checkAgainAfter)
                .addCondition(code.toCondition(detail).withEffect(Effect.WAIT));
    }

    static Outcome waiting(String detail, Duration checkAgainAfter) {
        return new Waiting(Progress.unmeasured(detail), checkAgainAfter);
    }

    /** Creates a wait of a fixed length, in which the passing of time is the progress. */
    static Outcome countingDown(String detail, Duration checkAgainAfter, Instant now) {
        return new Waiting(Progress.unmeasured(detail).withAdvancedAt(now), checkAgainAfter);
    }

    static Outcome retry(ConditionCode code, String reason) {
        return new Failed(code.toCondition(reason), true);
    }

    static Outcome retry(String reason) {
        return new Failed(reason, true);
    }

    static Outcome giveUp(ConditionCode code, String reason) {
        return new Failed(code.toCondition(reason), false);
    }

    static Outcome giveUp(String reason) {
        return new Failed(reason, false);
    }
}
