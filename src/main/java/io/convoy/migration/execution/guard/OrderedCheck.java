package io.convoy.migration.execution.guard;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** A check that declares its place among those of its kind. The first one that objects ends the poll's checks. */
public interface OrderedCheck {

    /** Checks of the same stage must not depend on each other. */
    enum Stage {
        /** Decides whether the run's record can be trusted, on which all other checks rely. */
        RECORD,
        /** Lifts or sets the schema freeze, on which a later check that streams relies. */
        FREEZE,
        /** Reads the cluster's present state, such as its clients or its pending hints. */
        STATE,
        /** Compares data, which takes long and is in vain while the state is wrong. */
        COMPARISON,
        /** Must hold when the step acts, however long the comparison took. */
        FINAL
    }

    default Stage stage() {
        return Stage.STATE;
    }

    /** Sorts by stage. The name only makes every instance report the same objection, since CDI's order is undefined. */
    static <C extends OrderedCheck> List<C> sort(List<C> checks, Function<C, String> nameOf) {
        return checks.stream()
                .sorted(Comparator.<C, Stage>comparing(OrderedCheck::stage).thenComparing(nameOf))
                .toList();
    }

    static <C extends OrderedCheck> List<C> sort(List<C> checks) {
        return sort(checks, check -> check.getClass().getName());
    }
}
