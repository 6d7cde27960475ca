package io.convoy.simulation.forecast;

import io.convoy.base.ClusterName;
import java.time.Instant;

/**
 * One cluster on the critical chain, which is the sequence of clusters that wait for each other and so determine when
 * the fleet's migration ends.
 *
 * @param waitedFor a description of what last delayed this cluster's start, naming the previous cluster in the chain if
 *     its end removed that delay
 */
public record ChainLink(ClusterName cluster, Instant start, Instant end, String waitedFor) {}
