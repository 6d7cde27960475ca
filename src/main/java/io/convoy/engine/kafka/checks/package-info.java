/** Lists the checks that protect each step of Kafka's strategies. */
@NullMarked
package io.convoy.engine.kafka.checks;

import org.jspecify.annotations.NullMarked;
