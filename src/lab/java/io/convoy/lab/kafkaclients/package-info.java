/**
 * Small Kafka client workloads that produce and consume numbered records. The entry points are {@link KafkaWitness} and
 * {@link TransactionWitness}.
 */
@NullMarked
package io.convoy.lab.kafkaclients;

import org.jspecify.annotations.NullMarked;
