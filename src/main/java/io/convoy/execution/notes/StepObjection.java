package io.convoy.execution.notes;

/**
 * One named reason why a step does not continue. An operator can overrule it by its name.
 *
 * @param name {@code TYPE:NAME}, for example {@code topic:hr.salaries}; it stays the same from poll to poll
 * @param detail what was observed; for a loss, exactly what is lost if the step continues
 */
public record StepObjection(Kind kind, String name, String detail) {

    /** The consequence of continuing despite the objection. */
    public enum Kind {
        /** Acknowledged data is deleted, or may be. Only an override that names it lets the step continue. */
        LOSS,
        /** A client, group, keyspace or table is left out of a check. A waiver lets the step continue. */
        WAIVABLE
    }

    public static StepObjection loss(String type, String name, String detail) {
        return new StepObjection(Kind.LOSS, type + ":" + name, detail);
    }

    /**
     * Creates an objection that can be waived. The type is {@code client}, {@code group}, {@code table} or {@code
     * transactions}, as in the inventory.
     */
    public static StepObjection waivable(String type, String name, String detail) {
        return new StepObjection(Kind.WAIVABLE, type + ":" + name, detail);
    }

    public boolean isLoss() {
        return kind == Kind.LOSS;
    }
}
