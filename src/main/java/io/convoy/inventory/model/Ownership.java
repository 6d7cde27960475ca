package io.convoy.inventory.model;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The organisational attributes of a cluster.
 *
 * @param tier a free-form category by which the migration schedule can select clusters, for example for a wave; {@value
 *     #DEFAULT_TIER} by default
 * @param labels the labels, sorted by key
 */
public record Ownership(Environment environment, String tier, Owner owner, Map<String, String> labels) {

    public static final String DEFAULT_TIER = "standard";

    public Ownership {
        ValueSyntax.requireIdentifier(tier);
        labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    }
}
