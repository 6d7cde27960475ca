package io.convoy.execution.run;

import io.convoy.execution.notes.StepObjection;
import java.util.List;
import java.util.Optional;

/**
 * What a step needs from the operator before it can continue.
 *
 * @param instructions self-contained instructions; empty if the progress's detail is sufficient
 * @param objections the objections that the operator can overrule by name
 */
public record OperatorRequest(Need need, List<String> instructions, Optional<List<StepObjection>> objections) {

    /** How the wait ends. */
    public enum Need {
        /** The operator removes an obstacle, and the step notices it. */
        CORRECTION,
        /** The operator follows the instructions, and the step notices it. */
        ACTION,
        /** The operator follows the instructions and then answers the step, because Convoy cannot observe the result. */
        CONFIRMATION
    }

    public OperatorRequest {
        instructions = List.copyOf(instructions);
        objections = objections.map(List::copyOf);
    }

    /** Creates a request without objections that could be overruled. */
    public OperatorRequest(Need need, List<String> instructions) {
        this(need, instructions, Optional.empty());
    }
}
