package io.convoy.program.decide;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Finds the step with which a migration's cutover begins. The schedule and real runs both use this rule. */
public final class CutoverStep {

    /**
     * The plan phases in which clients move to the target. {@code move-controllers} is a typical step of a cluster
     * without a plan, and {@code retirement} stands in for the cutover of a plan that has none.
     */
    private static final Set<String> PHASES =
            Set.of("cutover", "consumers", "producers", "move-controllers", "retirement");

    private CutoverStep() {}

    /** Returns the index of the first step that moves clients or passes the point of no return, or -1 if none does. */
    public static <S> int indexIn(List<S> steps, Function<S, String> phaseOf, Predicate<S> isPointOfNoReturn) {
        for (int index = 0; index < steps.size(); index++) {
            S step = steps.get(index);
            if (PHASES.contains(phaseOf.apply(step)) || isPointOfNoReturn.test(step)) {
                return index;
            }
        }
        return -1;
    }
}
