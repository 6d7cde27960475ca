package io.convoy.kafka.clients;

/**
 * The state that partitions keep for one idempotent or transactional producer.
 *
 * @param identity a key that changes when the producer restarts
 * @param position a number that changes whenever the producer writes
 */
public record ProducerTrace(String identity, long position, String name, String description) {}
