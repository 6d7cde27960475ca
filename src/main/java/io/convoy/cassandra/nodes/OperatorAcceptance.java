package io.convoy.cassandra.nodes;

import io.convoy.execution.run.StepContext;
import java.util.Optional;

/**
 * An operator's decision to continue despite a failed check.
 *
 * @param reason the comment with which the operator answered the step; empty if the step has not been answered
 * @param command the command line that answers the step
 */
record OperatorAcceptance(Optional<String> reason, String command) {

    static OperatorAcceptance of(StepContext context) {
        return new OperatorAcceptance(
                context.confirmation(),
                "./convoy answer " + context.cluster().name() + " " + context.step() + " --comment REASON");
    }
}
