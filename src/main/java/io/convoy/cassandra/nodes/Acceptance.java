package io.convoy.cassandra.nodes;

import io.convoy.execution.run.StepContext;
import java.util.Optional;

/**
 * An operator's decision to continue despite a failed check.
 *
 * @param reason the comment with which the operator answered the step; empty if the step has not been answered
 * @param command the command line that answers the step
 */
record Acceptance(Optional<String> reason, String command) {

    static Acceptance of(StepContext context) {
        return new Acceptance(
                context.confirmation(),
                "./convoy answer " + context.cluster().name() + " " + context.step() + " --comment REASON");
    }
}
