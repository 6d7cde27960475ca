package io.convoy.migration.execution.notes;

import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * One named reason why a step does not continue. An operator can overrule it by its name.
 *
 * @param name {@code TYPE:NAME}, for example {@code topic:hr.salaries}; it stays the same from poll to poll
 * @param detail what was observed; for the kind {@code LOSS}, exactly which data is lost if the step continues
 */
public record StepObjection(Kind kind, String name, String detail) {

    /** The consequence of continuing despite the objection. */
    @Schema(name = "Kind3")
    public enum Kind {
        /**
         * Continuing deletes acknowledged data, or may do so. The step continues only if an operator explicitly accepts
         * this loss with {@code convoy override --lose}.
         */
        LOSS,
        /**
         * The step can continue only if a client, group, keyspace or table is exempted from a check. An operator grants
         * the exemption with {@code convoy waive}.
         */
        WAIVABLE
    }

    public static StepObjection loss(String type, String name, String detail) {
        return new StepObjection(Kind.LOSS, type + ":" + name, detail);
    }

    /**
     * Creates an objection that an operator can overrule by exempting the named client, group or table from the check.
     *
     * @param type {@code client}, {@code group}, {@code table} or {@code transactions}, as under {@code target.waivers}
     *     in the inventory
     */
    public static StepObjection waivable(String type, String name, String detail) {
        return new StepObjection(Kind.WAIVABLE, type + ":" + name, detail);
    }

    public boolean isLoss() {
        return kind == Kind.LOSS;
    }
}
