package io.convoy.engine.kafka.leaders;

import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.PartitionId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Judges the producers without idempotence of one topic, which brokers do not tell apart, by their common rate. It compares the
 * partitions whose new leaders were first seen in the same sample: all together, and those of each broker.
 */
record AnonymousWritesJudge(Map<PartitionId, Optional<BrokerId>> leaders, ReachedBrokers reached, Instant now) {

    private static final Duration MAX_WAIT = Duration.ofSeconds(40);

    /** A topic's load also falls by itself, so only its first comparison looks for a partial drop. */
    private static final double FIRST_MAX_SHARE = 2.0 / 3;

    private static final double LATER_MAX_SHARE = 0.1;

    /** The judged trials, in their given order, and the brokers that have now been reached. */
    record Result(List<PartitionTrial> trials, ReachedBrokers reached) {}

    private record Election(String topic, Instant at) {}

    Result judge(List<PartitionTrial> trials) {
        Map<PartitionId, PartitionTrial> judged = new LinkedHashMap<>();
        Map<Election, List<PartitionTrial>> elections = new LinkedHashMap<>();
        for (PartitionTrial trial : trials) {
            boolean isElected = trial.stage() == PartitionTrial.Stage.ELECTED;
            judged.put(trial.id(), isElected ? trial.withAnonymous(Optional.empty()) : trial);
            if (isElected
                    && trial.anonymous().isPresent()
                    && findLeader(trial)
                            .filter(broker -> !reached.contains(toClient(trial), broker))
                            .isPresent()) {
                elections
                        .computeIfAbsent(new Election(trial.topic(), trial.since()), unused -> new ArrayList<>())
                        .add(trial);
            }
        }
        Map<BrokerId, List<ClientPosition>> proven = new HashMap<>();
        elections.values().forEach(elected -> listUnpassed(elected, proven)
                .forEach(trial -> judged.put(trial.id(), trial)));
        return new Result(List.copyOf(judged.values()), proven.isEmpty() ? reached : reached.with(proven, trials));
    }

    /** Returns the trials that have failed or must wait. If there are none, it adds the measured brokers to {@code proven}. */
    private List<PartitionTrial> listUnpassed(
            List<PartitionTrial> elected, Map<BrokerId, List<ClientPosition>> proven) {
        PartitionTrial first = elected.get(0);
        Map<BrokerId, List<PartitionTrial>> byLeader = elected.stream()
                .collect(Collectors.groupingBy(trial -> findLeader(trial).orElseThrow()));
        List<List<PartitionTrial>> groups = new ArrayList<>(byLeader.values());
        groups.add(elected);
        List<PartitionTrial> dropped = groups.stream()
                .filter(group -> first.isOverdue(now) && compare(group).hasDropped())
                .flatMap(List::stream)
                .map(trial -> trial.withAnonymous(trial.anonymous().map(AnonymousWrites::markDropped)))
                .toList();
        if (!dropped.isEmpty()) {
            return dropped;
        }
        if (now.isBefore(first.since().plus(MAX_WAIT))
                && groups.stream().anyMatch(group -> compare(group).isUndecided())) {
            return elected;
        }
        byLeader.forEach((broker, group) -> {
            if (compare(group).isMeasurable()) {
                proven.computeIfAbsent(broker, unused -> new ArrayList<>()).add(toClient(first));
            }
        });
        return List.of();
    }

    private RateChange compare(List<PartitionTrial> group) {
        List<AnonymousWrites> writes =
                group.stream().map(trial -> trial.anonymous().orElseThrow()).toList();
        return new RateChange(
                Throughput.of(writes.stream().map(AnonymousWrites::before).toList()),
                Throughput.of(writes.stream().map(AnonymousWrites::after).toList()),
                reached.containsAny(toClient(group.get(0))) ? LATER_MAX_SHARE : FIRST_MAX_SHARE);
    }

    private Optional<BrokerId> findLeader(PartitionTrial trial) {
        return leaders.getOrDefault(trial.id(), Optional.empty());
    }

    private static ClientPosition toClient(PartitionTrial trial) {
        return new ClientPosition(ClientPosition.Kind.PRODUCER, "anonymous:" + trial.topic(), 0);
    }
}
