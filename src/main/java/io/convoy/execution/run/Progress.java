package io.convoy.execution.run;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * How far something long has come.
 *
 * @param detail one line for people
 * @param fraction 0 to 1 where it can be measured
 * @param parts the same for each node, where the step works on several
 * @param request what the step waits for the operator to do; empty while it works by itself
 */
public record Progress(String detail, OptionalDouble fraction, List<Part> parts, Optional<OperatorRequest> request) {

    /** One node's share. */
    public record Part(String name, String detail, OptionalDouble fraction) {}

    public Progress {
        parts = List.copyOf(parts);
    }

    /** The progress of a step that works by itself. */
    public Progress(String detail, OptionalDouble fraction, List<Part> parts) {
        this(detail, fraction, parts, Optional.empty());
    }

    /** The same progress, of a step that waits for the operator. */
    public Progress awaiting(OperatorRequest wanted) {
        return new Progress(detail, fraction, parts, Optional.of(wanted));
    }

    /** The same, and something more to say about it. */
    public Progress with(String more) {
        return new Progress(detail + "; " + more, fraction, parts, request);
    }

    public static Progress unmeasured(String detail) {
        return new Progress(detail, OptionalDouble.empty(), List.of());
    }

    public static Progress of(String detail, double fraction, List<Part> parts) {
        return new Progress(detail, OptionalDouble.of(Math.max(0, Math.min(1, fraction))), parts);
    }
}
