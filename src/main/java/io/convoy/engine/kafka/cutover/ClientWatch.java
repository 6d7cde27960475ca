package io.convoy.engine.kafka.cutover;

import io.convoy.common.base.DurationText;
import io.convoy.engine.kafka.clients.ClientNames;
import io.convoy.engine.kafka.clients.ClientSample;
import io.convoy.engine.kafka.clients.GroupMember;
import io.convoy.engine.kafka.clients.NonIdempotentWrites;
import io.convoy.engine.kafka.clients.ProducerSample;
import io.convoy.engine.kafka.clients.RequestSample;
import io.convoy.engine.kafka.cutover.ClientObservation.Kind;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.inventory.applications.ObservedClient;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tracks which Kafka clients may still have the old brokers in their bootstrap list, from the time when applications
 * are asked to switch (the cutover) until those brokers stop.
 *
 * <p>A client cannot change its list while it runs, so a client that has not restarted still has its old list. A client
 * that restarts with the old list has to send a request to an old broker. Correct clients send such requests too, so only
 * their absence proves something. The <em>quiet time</em> is the time for which no client has been seen that has not restarted.
 *
 * @param untraceableTopics the topics that had non-idempotent producers at the first poll; Convoy cannot see such
 *     producers restart
 * @param requestFailures the reasons why the latest poll may have missed requests
 */
record ClientWatch(
        WatchTimes times,
        MemberWatch members,
        ProducerWatch producers,
        List<String> untraceableTopics,
        RequestLog requests,
        List<String> requestFailures) {

    /**
     * The time for which a request remains visible in a broker's per-client request rate metric. If polls are further
     * apart than this, a request can go unnoticed. A client's first request is noticed regardless, because it creates
     * the metric.
     */
    private static final Duration RATE_WINDOW = Duration.ofSeconds(10);

    /** How long a broker keeps a client's request metric. A poll sees that far back, also after a restart of Convoy. */
    static final Duration METRIC_RETENTION = Duration.ofHours(1);

    private static final NoteKey<ClientWatch> NOTE_KEY = new NoteKey<>("kafka-clients/watch", ClientWatch.class);

    /**
     * The timestamps of the observation of the old brokers' clients.
     *
     * @param begun the time of the first poll
     * @param quietSince the time from which the old brokers count as unused. It is the time when a client was last
     *     seen, plus any time since then in which requests could have gone unnoticed.
     * @param polled the time of the latest poll
     */
    record WatchTimes(Instant begun, Instant quietSince, Instant polled) {}

    static Optional<ClientWatch> find(RunNotes notes) {
        return notes.find(NOTE_KEY);
    }

    void saveTo(RunNotes notes) {
        notes.put(NOTE_KEY, this);
    }

    /**
     * Starts tracking clients from a first sample, which must include the producers. The clients in it are taken to
     * have the old bootstrap list until they restart.
     */
    static ClientWatch begin(ClientSample sample, List<String> untraceableTopics, Instant now) {
        return new ClientWatch(
                new WatchTimes(now, now, now),
                MemberWatch.begin(sample.members(), now),
                ProducerWatch.begin(sample.producers().orElseThrow(), now),
                untraceableTopics,
                RequestLog.EMPTY.update(sample.requests(), now),
                sample.requests().failures());
    }

    /**
     * Starts tracking from an empty first sample. Every client seen later therefore counts as newly started, rather
     * than as still running with the old bootstrap list.
     */
    static ClientWatch beginEmpty(Instant now) {
        ProducerSample noProducers = new ProducerSample(List.of(), Optional.empty());
        return begin(
                new ClientSample(List.of(), Optional.of(noProducers), new RequestSample(Map.of(), List.of())),
                List.of(),
                now);
    }

    /**
     * Returns the tracking state after one more poll.
     *
     * @param waivedClients the clients that an operator has exempted; seeing one of them does not reset the time for
     *     which the old brokers count as unused
     * @param producerPause the time for which a silent producer still counts as running
     */
    ClientWatch update(ClientSample sample, Set<String> waivedClients, Duration producerPause, Instant now) {

        ClientWatch updated = new ClientWatch(
                new WatchTimes(times.begun(), now, now),
                members.update(sample.members(), times.polled()),
                sample.producers()
                        .map(producerSample -> producers.update(producerSample, producerPause, now))
                        .orElse(producers),
                untraceableTopics,
                requests.update(sample.requests(), now),
                sample.requests().failures());
        if (updated.listRemaining(waivedClients).stream().anyMatch(ClientObservation::isNotRestarted)) {
            return updated;
        }
        Instant quietSince =
                times.quietSince().plus(measureUnobservedTime(times.polled(), measureVisibleTime(sample), now));
        return new ClientWatch(
                new WatchTimes(times.begun(), quietSince, now),
                updated.members,
                updated.producers,
                untraceableTopics,
                updated.requests,
                updated.requestFailures);
    }

    ClientWatch withProducers(ProducerWatch newProducers) {
        return new ClientWatch(times, members, newProducers, untraceableTopics, requests, requestFailures);
    }

    private Duration measureVisibleTime(ClientSample sample) {
        if (!sample.requests().failures().isEmpty()) {
            return Duration.ZERO;
        }
        return requests.hasIdleCounter() ? RATE_WINDOW : METRIC_RETENTION;
    }

    /** Returns the part of the time between two polls that the second cannot see. It prolongs a quiet time, but never restarts it. */
    static Duration measureUnobservedTime(Instant previousPoll, Duration visible, Instant now) {
        Duration unobserved = Duration.between(previousPoll, now).minus(visible);
        return unobserved.isNegative() ? Duration.ZERO : unobserved;
    }

    Duration quietDuration() {
        return Duration.between(times.quietSince(), times.polled());
    }

    /** Lists why the latest poll may have missed clients. */
    List<String> listFailures() {
        return Stream.concat(requestFailures.stream(), producers.failure().stream())
                .toList();
    }

    /** Lists all observations of clients that may still use the old brokers, ordered by kind and name. */
    List<ClientObservation> listObservations() {
        List<ClientObservation> observations = new ArrayList<>();
        members.findNotRestarted()
                .forEach(member ->
                        observations.add(ClientObservation.ofNotRestarted(member.name(), member.toObservedClient())));
        producers
                .findNotRestarted()
                .forEach(trace ->
                        observations.add(ClientObservation.ofNotRestarted(trace.name(), trace.toObservedClient())));
        requests.findSenders().forEach(name -> observations.add(observeRequests(name)));
        members.findRejoined()
                .forEach(member -> observations.add(new ClientObservation(
                        member.name(),
                        Kind.UNKNOWN,
                        member.describe() + " has restarted, or has only rejoined its group",
                        member.toObservedClient())));
        Stream.concat(untraceableTopics.stream(), producers.anonymous().stream().flatMap(AnonymousTopics::findTopics))
                .distinct()
                .forEach(topic -> observations.add(new ClientObservation(
                        ClientNames.ofTopic(topic),
                        Kind.UNKNOWN,
                        "producers without idempotence have written to " + topic
                                + ", and their restarts leave no trace",
                        NonIdempotentWrites.toObservedClient(topic))));
        producers
                .findForgotten()
                .forEach(trace -> observations.add(new ClientObservation(
                        trace.name(),
                        Kind.UNKNOWN,
                        trace.description() + " had not restarted when the brokers ceased to list it",
                        trace.toObservedClient())));
        observations.sort(Comparator.comparing(ClientObservation::kind)
                .thenComparing(ClientObservation::name)
                .thenComparing(ClientObservation::description));
        return observations;
    }

    List<ClientObservation> listRemaining(Set<String> waivedClients) {
        return listObservations().stream()
                .filter(observation -> !waivedClients.contains(observation.name()))
                .toList();
    }

    /** Request metrics have no group. It is known if only the members of one group use the client id. */
    private ObservedClient identifySender(String name) {
        List<GroupMember> namesakes = members.present().stream()
                .map(MemberWatch.TrackedMember::member)
                .filter(member -> member.name().equals(name))
                .toList();
        return namesakes.stream().map(GroupMember::group).distinct().count() == 1
                ? namesakes.get(0).toObservedClient()
                : ClientNames.toObservedClient(name);
    }

    private ClientObservation observeRequests(String name) {
        String where = Optional.ofNullable(requests.sightings().get(name))
                .map(sighting -> MigrationBlocker.abbreviateList(sighting.brokers()) + " until "
                        + DurationText.formatInstant(sighting.last()))
                .orElse("an old broker");
        return new ClientObservation(
                name,
                Kind.UNKNOWN,
                "client " + name + " contacted " + where + ", as it may with either list",
                identifySender(name));
    }
}
