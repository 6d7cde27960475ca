package io.convoy.kafka.clients;

import io.convoy.kafka.model.ProducerTrace;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Who may still know brokers that are to go, by looks that a step remembers. A client cannot change its bootstrap list while it
 * runs: one that is at work as it was at the first look has the list that it had then. One that was started anew is suspect
 * only if it asks the brokers that are to go for something. Pure.
 *
 * @param members that were there at the first look
 * @param producers that were there at the first look, each with its position at the last look at producers
 * @param writing those of them that have written since the look at producers before, in words
 * @param left all who were seen at this look, in words
 */
record ClientWatch(
        Set<String> members, Map<String, Long> producers, List<String> writing, Times times, List<String> left) {

    /** Brokers tell who has asked them something for as long; between looks that are further apart somebody may come and go. */
    static final Duration SEEN_FOR = Duration.ofSeconds(10);

    /** After a longer pause between two polls, the earlier observation is out of date and the count restarts. */
    private static final Duration LONGEST_INTERVAL = Duration.ofMinutes(2);

    /**
     * @param begun the first look
     * @param since when somebody was seen last, or could have been there unseen
     * @param looked this look
     * @param counted the last look at producers
     */
    record Times(Instant begun, Instant since, Instant looked, Instant counted) {}

    ClientWatch {
        members = Set.copyOf(members);
        producers = Collections.unmodifiableMap(new TreeMap<>(producers));
        writing = List.copyOf(writing);
        left = List.copyOf(left);
    }

    static ClientWatch begin(ClientLook look, Instant now) {
        return new ClientWatch(
                look.members().keySet(),
                positions(look.producers().orElse(List.of())),
                List.of(),
                new Times(now, now, now, now),
                seen(look.members().keySet(), look, List.of()));
    }

    ClientWatch next(ClientLook look, Instant now) {
        Map<String, Long> positions = new TreeMap<>(producers);
        List<String> wrote = look.producers().map(traces -> moved(traces)).orElse(writing);
        look.producers().ifPresent(traces -> {
            Map<String, Long> current = positions(traces);
            positions.keySet().retainAll(current.keySet());
            positions.replaceAll((identity, position) -> current.get(identity));
        });
        List<String> seen = seen(members, look, wrote);
        Times then = new Times(
                times.begun(),
                seen.isEmpty() && look.asking().unknown().isEmpty() ? quietSince(now) : now,
                now,
                look.producers().isPresent() ? now : times.counted());
        return new ClientWatch(members, positions, wrote, then, seen);
    }

    /** A poll of a large cluster may take longer than brokers remember. The unobserved part does not count as quiet time. */
    private Instant quietSince(Instant now) {
        Duration interval = Duration.between(times.looked(), now);
        if (interval.compareTo(LONGEST_INTERVAL) > 0) {
            return now;
        }
        return interval.compareTo(SEEN_FOR) > 0 ? times.since().plus(interval.minus(SEEN_FOR)) : times.since();
    }

    private List<String> moved(List<ProducerTrace> traces) {
        return traces.stream()
                .filter(trace -> producers.containsKey(trace.identity()))
                .filter(trace -> trace.position() != Objects.requireNonNull(producers.get(trace.identity())))
                .map(trace -> trace.words() + ", running since before this step")
                .sorted()
                .toList();
    }

    private static List<String> seen(Set<String> before, ClientLook look, List<String> writing) {
        List<String> seen = new ArrayList<>();
        look.asking()
                .clients()
                .forEach((client, brokers) -> seen.add("client id " + client + " still sends requests to " + brokers));
        look.members().forEach((id, words) -> {
            if (before.contains(id)) {
                seen.add(words + ", running since before this step");
            }
        });
        seen.addAll(writing);
        return seen;
    }

    private static Map<String, Long> positions(List<ProducerTrace> traces) {
        return traces.stream()
                .collect(Collectors.toMap(ProducerTrace::identity, ProducerTrace::position, (one, other) -> other));
    }

    /** How long nobody has been seen. */
    Duration quiet() {
        return Duration.between(times.since(), times.looked());
    }
}
