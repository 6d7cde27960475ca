package io.convoy.migration.execution.run;

import java.time.Duration;
import java.util.List;

/** The result of one poll of a step, as its handler reports it. */
public sealed interface Outcome {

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
    record Waiting(Progress progress, Duration checkAgainAfter, boolean suspendsTimeLimit) implements Outcome {
        public Waiting(Progress progress, Duration checkAgainAfter) {
            this(progress, checkAgainAfter, false);
        }
    }

    /**
     * Only an operator can unblock the step, for example by confirming it or by fixing the cause of a failed preflight
     * check. The step is still polled meanwhile.
     */
    record Blocked(String reason, Duration checkAgainAfter) implements Outcome {}

    /**
     * The operator has to do something by hand. The wait has no time limit, and the request is displayed with the run.
     */
    record NeedsOperator(Progress progress, OperatorRequest request, Duration checkAgainAfter) implements Outcome {

        /**
         * Creates an outcome that waits for the operator to follow the instructions. No confirmation is needed, because
         * the step detects the result by itself.
         */
        public static NeedsOperator of(
                String title, String summary, List<String> instructions, Duration checkAgainAfter) {
            return new NeedsOperator(
                    Progress.unmeasured(summary), OperatorRequest.ofAction(title, instructions), checkAgainAfter);
        }
    }

    /**
     * The attempt failed.
     *
     * @param reason the cause; only its first line is logged, so text from external systems belongs on later lines
     * @param retryable whether another attempt may succeed
     */
    record Failed(String reason, boolean retryable) implements Outcome {}

    /**
     * The poll failed, because a system was unreachable or the handler threw an exception. The step's state is unknown,
     * and operations on the cluster continue.
     *
     * @param reason the cause; only its first line is logged
     */
    record PollFailed(String reason) implements Outcome {}

    static Outcome done(String... evidence) {
        return new Done(List.of(evidence));
    }

    static Outcome waiting(String detail, Duration checkAgainAfter) {
        return new Waiting(Progress.unmeasured(detail), checkAgainAfter);
    }

    static Outcome retry(String reason) {
        return new Failed(reason, true);
    }

    static Outcome giveUp(String reason) {
        return new Failed(reason, false);
    }
}
