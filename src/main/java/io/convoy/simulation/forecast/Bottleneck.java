package io.convoy.simulation.forecast;

/**
 * A rule for which clusters of the critical chain wait.
 *
 * @param rule the rule's key in the program, such as {@code limits.onCall}
 * @param clusters how many clusters of the chain wait for it
 */
public record Bottleneck(String rule, String description, int clusters) {}
