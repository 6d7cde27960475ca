package io.convoy.execution.run;

import java.time.Duration;
import java.util.List;

/** What a handler found after it looked, acted and looked again. */
public sealed interface Outcome {

    /**
     * The cluster is in the state that the step names.
     *
     * @param evidence what was seen, in words that an auditor can read
     */
    record Done(List<String> evidence) implements Outcome {
        public Done {
            evidence = List.copyOf(evidence);
        }
    }

    /** Something long is under way on the cluster itself, or a condition is not met yet. */
    record Waiting(Progress progress, Duration checkAgainAfter) implements Outcome {}

    /** Only a person can help: a gate that waits for its answer, a preflight that found a blocker. Asked again meanwhile. */
    record Blocked(String reason, Duration checkAgainAfter) implements Outcome {}

    /** The operator has to do something by hand. The wait has no time limit, and is shown wherever the run is. */
    record NeedsOperator(Progress progress, OperatorRequest request, Duration checkAgainAfter) implements Outcome {

        /** Waits for actions whose result the step observes by itself. */
        public static NeedsOperator of(String summary, List<String> instructions, Duration checkAgainAfter) {
            return new NeedsOperator(
                    Progress.unmeasured(summary),
                    new OperatorRequest(OperatorRequest.Need.ACTION, instructions),
                    checkAgainAfter);
        }
    }

    /**
     * The attempt failed.
     *
     * @param reason only its first line is logged: what a stranger said belongs on another
     * @param retryable whether another attempt may succeed
     */
    record Failed(String reason, boolean retryable) implements Outcome {}

    /**
     * The look itself failed, because a system could not be reached or a handler threw: nobody knows how the step stands, and what
     * is under way on the cluster goes on.
     *
     * @param reason only its first line is logged
     */
    record LookFailed(String reason) implements Outcome {}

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
