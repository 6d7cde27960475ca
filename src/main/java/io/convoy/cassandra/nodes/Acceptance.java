package io.convoy.cassandra.nodes;

import io.convoy.execution.run.StepContext;
import java.util.Optional;

/**
 * A person's way past a check.
 *
 * @param reason the comment with which the step was answered, if it was
 * @param command the command line that answers it
 */
record Acceptance(Optional<String> reason, String command) {

    static Acceptance of(StepContext context) {
        return new Acceptance(
                context.confirmation(),
                "./convoy answer " + context.cluster().name() + " " + context.step() + " --comment REASON");
    }
}
