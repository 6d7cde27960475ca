/** Two Kafka clusters with records, MirrorMaker, clients and owners, in which the simulator searches moves. */
@NullMarked
package io.convoy.engine.kafka.simulation.twoclusters;

import org.jspecify.annotations.NullMarked;
