package io.convoy.execution.run;

import java.util.List;

/**
 * What a step needs from the operator before it can continue.
 *
 * @param instructions each one complete; empty where the progress's detail says it all
 */
public record OperatorRequest(Need need, List<String> instructions) {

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
    }
}
