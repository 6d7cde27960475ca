/**
 * Builds the steps, facts and findings of the shared-cluster strategy. The entry points are {@link KafkaFacts} and
 * {@link SharedClusterPlanBuilder}.
 */
@NullMarked
package io.convoy.kafka.sharedcluster;

import org.jspecify.annotations.NullMarked;
