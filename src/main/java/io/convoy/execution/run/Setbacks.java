package io.convoy.execution.run;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * What has gone wrong with a step since it last got on. Pure.
 *
 * <ol>
 *   <li>A look that could not be taken says nothing of the step, which goes on meanwhile: such looks count until one succeeds.
 *   <li>Attempts that fail count as long as they fail at the same place. A step is further than before when the fraction of its
 *       progress is higher than at any failure so far, or, where none is measured, when it remembers something else.
 * </ol>
 *
 * @param looks that have failed one after the other
 * @param attempts that have failed one after the other at the same place
 * @param furthest fraction at which one has failed
 * @param memory digest of what was remembered when the last one failed
 * @param begun when the first of them was begun
 */
public record Setbacks(int looks, int attempts, OptionalDouble furthest, String memory, Optional<Instant> begun) {

    public static final Setbacks NONE = new Setbacks(0, 0, OptionalDouble.empty(), "", Optional.empty());

    public Setbacks lookFailed() {
        return new Setbacks(looks + 1, attempts, furthest, memory, begun);
    }

    /** Time spent waiting for the operator does not count against the step's limit, so its clock restarts. */
    public Setbacks restartClock(Instant now) {
        return new Setbacks(looks, attempts, OptionalDouble.empty(), memory, Optional.of(now));
    }

    Setbacks lookTaken() {
        return new Setbacks(0, attempts, furthest, memory, begun);
    }

    public Setbacks attemptFailed(OptionalDouble fraction, String remembered, Instant itsBegin) {
        return new Setbacks(
                0,
                isFurther(fraction, remembered) ? 1 : attempts + 1,
                isHigher(fraction) ? fraction : furthest,
                remembered,
                Optional.of(begun.orElse(itsBegin)));
    }

    /** Since when the step's time is counted: where nothing is measured, all attempts together have no more of it than one. */
    public Instant countedFrom(Instant itsBegin) {
        return furthest.isPresent() ? itsBegin : begun.orElse(itsBegin);
    }

    private boolean isFurther(OptionalDouble fraction, String remembered) {
        boolean measured = fraction.isPresent() || furthest.isPresent();
        return measured ? isHigher(fraction) : !remembered.equals(memory);
    }

    private boolean isHigher(OptionalDouble fraction) {
        return fraction.orElse(0) > furthest.orElse(0);
    }
}
