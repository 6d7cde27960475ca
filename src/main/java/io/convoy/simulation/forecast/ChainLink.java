package io.convoy.simulation.forecast;

import io.convoy.base.ClusterName;
import java.time.Instant;

/**
 * One cluster on the critical chain.
 *
 * @param waitedFor the last thing that delayed the cluster's start, and the previous cluster in the chain, whose end
 *     removed that delay
 */
public record ChainLink(ClusterName cluster, Instant start, Instant end, String waitedFor) {}
