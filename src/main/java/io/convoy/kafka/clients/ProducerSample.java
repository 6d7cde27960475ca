package io.convoy.kafka.clients;

import java.util.List;
import java.util.Optional;

/**
 * The producers of a cluster at one moment.
 *
 * @param failure the reason why the brokers did not list their producers; empty on success
 */
public record ProducerSample(List<ProducerTrace> traces, Optional<String> failure) {}
