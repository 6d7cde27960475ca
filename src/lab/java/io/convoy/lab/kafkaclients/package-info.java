/**
 * Customers of a Kafka cluster in small: they send and read numbered records. Its doors are {@link KafkaWitness} and
 * {@link TransactionWitness}.
 */
@NullMarked
package io.convoy.lab.kafkaclients;

import org.jspecify.annotations.NullMarked;
