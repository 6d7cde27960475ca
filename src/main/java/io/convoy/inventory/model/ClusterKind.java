package io.convoy.inventory.model;

import java.util.Locale;

/** The software that a cluster runs. */
public enum ClusterKind {
    CASSANDRA,
    KAFKA;

    /** Reads {@code cassandra} or {@code kafka}, in any case. */
    public static ClusterKind parse(String text) {
        return ValueSyntax.parseEnum(ClusterKind.class, "a kind of cluster", text);
    }

    /** Returns the lower-case name that files and the API use. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the port on which the software serves clients unless it is configured otherwise. */
    public int defaultPort() {
        return switch (this) {
            case CASSANDRA -> 9042;
            case KAFKA -> 9092;
        };
    }

    /** Returns the strategy of a target that Convoy generates, unless the operator chooses one. */
    public String defaultStrategy() {
        return switch (this) {
            case CASSANDRA -> "cassandra-add-datacenter";
            case KAFKA -> MigrationTarget.PROPOSED_KAFKA;
        };
    }
}
