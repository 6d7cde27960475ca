package io.convoy.engine.kafka.cutover;

import io.convoy.engine.kafka.clients.ClientSample;
import io.convoy.engine.kafka.clients.GroupMember;
import io.convoy.engine.kafka.clients.ProducerSample;
import io.convoy.engine.kafka.clients.ProducerTrace;
import io.convoy.migration.execution.notes.NoteKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The clients that started between the cutover and its undo. They have the new bootstrap list until they restart.
 *
 * @param producers their {@linkplain ProducerTrace#identity identities}
 * @param isAfterGate whether {@code writes} began after the clients were said to have returned
 */
record RollbackWatch(Set<String> memberIds, Set<String> producers, ProducerWatch writes, boolean isAfterGate) {

    static final NoteKey<RollbackWatch> KEY = new NoteKey<>("kafka-clients/rollback", RollbackWatch.class);

    static RollbackWatch begin(ClientWatch cutover, ClientSample sample, Instant now) {
        ProducerSample producers = sample.producers().orElseThrow();
        return new RollbackWatch(
                sample.members().stream()
                        .map(GroupMember::id)
                        .filter(id -> !cutover.members().firstIds().contains(id))
                        .collect(Collectors.toSet()),
                producers.traces().stream()
                        .filter(trace -> !cutover.producers().isFromBefore(trace))
                        .map(ProducerTrace::identity)
                        .collect(Collectors.toSet()),
                ProducerWatch.begin(producers, now),
                false);
    }

    static RollbackWatch ofNoClients(Instant now) {
        return new RollbackWatch(Set.of(), Set.of(), ClientWatch.beginEmpty(now).producers(), false);
    }

    boolean isEmpty() {
        return memberIds.isEmpty() && producers.isEmpty();
    }

    RollbackWatch update(ClientSample sample, Duration producerPause, Instant now) {
        return new RollbackWatch(
                memberIds, producers, writes.update(sample.producers().orElseThrow(), producerPause, now), isAfterGate);
    }

    /** Forgets the writes so far, which include each producer's last ones before its restart. */
    RollbackWatch passGate(ClientSample sample, Instant now) {
        return new RollbackWatch(
                memberIds, producers, ProducerWatch.begin(sample.producers().orElseThrow(), now), true);
    }

    List<ClientObservation> listNotRestarted(List<GroupMember> present) {
        return Stream.concat(
                        present.stream()
                                .filter(member -> memberIds.contains(member.id()))
                                .map(member ->
                                        ClientObservation.ofNotRestarted(member.name(), member.toObservedClient())),
                        Stream.concat(writes.writing().stream(), writes.findForgotten())
                                .filter(trace -> producers.contains(trace.identity()))
                                .map(trace -> ClientObservation.ofNotRestarted(trace.name(), trace.toObservedClient())))
                .toList();
    }

    /** Returns whether the brokers have ceased to list a producer that had not restarted, as after the deletion of its topic. */
    boolean hasUnlistedProducer() {
        return writes.findForgotten().map(ProducerTrace::identity).anyMatch(producers::contains);
    }

    Optional<String> findFailure() {
        return writes.failure().filter(failure -> !producers.isEmpty());
    }
}
