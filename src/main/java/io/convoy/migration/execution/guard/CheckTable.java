package io.convoy.migration.execution.guard;

import java.util.List;

/** Lists what protects the steps of a strategy. The checks of one kind run in the order of their rows. */
public interface CheckTable {

    /** Names the strategies, or none if the rows apply to every plan. A table that serves more strategies comes first. */
    List<String> strategies();

    /** Returns whether these strategies plan this kind of step. If it is marked {@code DestroysData}, they need a guard for it. */
    default boolean mayPlan(Class<?> stepType) {
        return false;
    }

    List<CheckRow> rows();
}
