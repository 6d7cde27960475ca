package io.convoy.migration.execution.run;

import io.convoy.common.base.Texts;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The progress of a long-running step.
 *
 * @param detail a one-line description for the operator
 * @param fraction the completed share from 0 to 1, if it can be measured
 * @param parts the progress of each node, if the step works on several
 * @param request the action that the step needs from the operator; empty if it needs none
 * @param gateClosure present while the step is a client gate that is closed
 * @param advancedAt when the work last advanced, if the handler measures that; otherwise every change counts as an advance
 */
public record Progress(
        String detail,
        OptionalDouble fraction,
        List<Part> parts,
        Optional<OperatorRequest> request,
        Optional<GateClosure> gateClosure,
        Optional<Instant> advancedAt) {

    /** The progress of one node. */
    public record Part(String name, String detail, OptionalDouble fraction) {}

    public Progress {
        parts = List.copyOf(parts);
    }

    public Progress(
            String detail,
            OptionalDouble fraction,
            List<Part> parts,
            Optional<OperatorRequest> request,
            Optional<GateClosure> gateClosure) {
        this(detail, fraction, parts, request, gateClosure, Optional.empty());
    }

    /** Creates the progress of a step that needs nothing from the operator. */
    public Progress(String detail, OptionalDouble fraction, List<Part> parts) {
        this(detail, fraction, parts, Optional.empty(), Optional.empty());
    }

    /** Returns a copy that carries a request to the operator. */
    public Progress withRequest(OperatorRequest newRequest) {
        return new Progress(detail, fraction, parts, Optional.of(newRequest), gateClosure, advancedAt);
    }

    public Progress withDetail(String newDetail) {
        return new Progress(newDetail, fraction, parts, request, gateClosure, advancedAt);
    }

    /** Returns a copy with the text appended to its detail. */
    public Progress appendDetail(String extraDetail) {
        return new Progress(detail + "; " + extraDetail, fraction, parts, request, gateClosure, advancedAt);
    }

    /** Returns a copy whose detail follows the given sentence. */
    public Progress prependDetail(String sentence) {
        return new Progress(sentence + ". " + detail, fraction, parts, request, gateClosure, advancedAt);
    }

    public Progress withAdvancedAt(Instant time) {
        return new Progress(detail, fraction, parts, request, gateClosure, Optional.of(time));
    }

    /** Returns the detail, and the nodes whose work has not ended. */
    public String describeUnfinished() {
        List<String> names = parts.stream()
                .filter(part -> part.fraction.orElse(0) < 1)
                .map(Part::name)
                .toList();
        return names.isEmpty() ? detail : detail + "; unfinished: " + Texts.abbreviateList(names, 10);
    }

    boolean hasAdvancedSince(Progress earlier) {
        return advancedAt.isPresent() ? !advancedAt.equals(earlier.advancedAt) : !equals(earlier);
    }

    public static Progress unmeasured(String detail) {
        return new Progress(detail, OptionalDouble.empty(), List.of());
    }

    public static Progress of(String detail, double fraction, List<Part> parts) {
        return new Progress(detail, OptionalDouble.of(Math.max(0, Math.min(1, fraction))), parts);
    }
}
