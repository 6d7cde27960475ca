package io.convoy.kafka.clients;

import java.util.List;
import java.util.Optional;

/**
 * The producers of a cluster at one moment.
 *
 * @param failure why the brokers do not list them
 */
public record ProducerSample(List<ProducerTrace> traces, Optional<String> failure) {}
