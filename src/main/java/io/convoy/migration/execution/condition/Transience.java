package io.convoy.migration.execution.condition;

/** Whether a condition ends without a person. A waiver lasts for the whole run, so a closed gate suggests none for one that does. */
public enum Transience {
    LASTING,
    /** One occurrence may be chance, as that of a failed read. */
    LASTING_IF_REPEATED,
    /** It ends with time, as a backlog does. */
    TRANSIENT;

    /** A code that only a newer release knows is lasting. */
    public static Transience of(Condition condition) {
        return ConditionCode.listAll().stream()
                .filter(condition::hasCode)
                .findFirst()
                .map(code -> code.definition().transience())
                .orElse(LASTING);
    }

    public boolean mayPassByItself(boolean isRepeated) {
        return this == TRANSIENT || (this == LASTING_IF_REPEATED && !isRepeated);
    }
}
