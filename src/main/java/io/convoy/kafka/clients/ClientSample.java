package io.convoy.kafka.clients;

import java.util.List;
import java.util.Optional;

/**
 * The clients of a cluster at one poll.
 *
 * @param producers the producers; empty if this poll skipped them, because finding them reads every partition
 */
public record ClientSample(List<GroupMember> members, Optional<ProducerSample> producers, RequestSample requests) {}
