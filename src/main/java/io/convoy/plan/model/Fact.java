package io.convoy.plan.model;

/**
 * A property of the cluster that a plan relies on.
 *
 * @param name the property's name, for example {@code keyspace.orders.replication}
 * @param value the value as human-readable text
 * @param weight the consequence for an approved plan if the value changes
 */
public record Fact(String name, String value, Weight weight) {

    /** The consequence for a plan when a fact changes. */
    public enum Weight {
        /** The plan remains as safe as before. */
        INFORMATIVE,
        /** The steps are still correct, but the reviewer saw other values and must approve again. */
        REVIEW,
        /** The steps are no longer correct, so a new plan is required. */
        BINDING
    }
}
