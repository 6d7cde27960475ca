package io.convoy.kafka.clients;

/**
 * One idempotent or transactional producer, summarised from the state that brokers keep for it on each partition.
 *
 * @param identity a key that changes when the producer restarts
 * @param position the sum of its last sequence numbers, which changes whenever the producer writes
 */
public record ProducerTrace(String identity, long position, String name, String description) {}
