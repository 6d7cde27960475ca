package io.convoy.migration.plan.model;

/**
 * A property of the cluster that a plan relies on.
 *
 * @param name the property's name, for example {@code keyspace.orders.replication}
 * @param value the value as human-readable text
 * @param weight the consequence for an approved plan if the value changes
 */
public record Fact(String name, String value, Weight weight) {

    /** The first part of the names of the facts that record the inventory's target. */
    public static final String TARGET_PREFIX = "inventory.target";

    /** The consequence for a plan when a fact changes. */
    public enum Weight {
        /** A change to this fact does not affect the plan's safety. */
        INFORMATIVE,
        /**
         * After a change to this fact, the plan's steps are still correct, but the plan must be approved again because
         * the reviewer saw another value.
         */
        REVIEW,
        /** After a change to this fact, the plan's steps are no longer correct, so a new plan is required. */
        BINDING
    }
}
