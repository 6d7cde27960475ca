/**
 * Guards that repeat their safety checks immediately before Kafka brokers or topics are deleted. Each guard reads
 * through {@link ClusterContents}.
 */
@NullMarked
package io.convoy.kafka.guards;

import org.jspecify.annotations.NullMarked;
