package io.convoy.kafka.clients;

/**
 * What the partitions remember of an idempotent or transactional producer.
 *
 * @param identity changes when the producer restarts
 * @param position changes whenever the producer writes
 */
public record ProducerTrace(String identity, long position, String name, String description) {}
