package io.convoy.migration.execution.condition;

/** What a condition does to its run. */
public enum Effect {
    /** The run continues, but an operator should read the condition. */
    WARN,
    /** The run waits, and continues by itself. */
    WAIT,
    /** A client gate asks no question until an operator has removed the cause. */
    CLOSE_GATE,
    /** The step does not continue until a person has acted. */
    NEED_PERSON
}
