package io.convoy.engine.kafka.leaders;

import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.PartitionId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Judges each producer over all partitions on trial that one new broker leads. Until it has reached any new broker, the partitions of all
 * count together.
 */
final class ClientJudge {

    /** Leaves time to move the leaders back within a minute. A producer whose silence proves nothing by then passes, unless it has stopped before. */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(50);

    private final Map<PartitionId, Optional<BrokerId>> leaders;
    private final ReachedBrokers reached;
    private final Set<String> suspects;
    private final Instant now;
    private final Set<Route> active = new HashSet<>();
    private final Set<Route> stopped = new HashSet<>();

    private record Route(String client, Optional<BrokerId> broker) {}

    ClientJudge(
            List<PartitionTrial> trials,
            Map<PartitionId, Optional<BrokerId>> leaders,
            ReachedBrokers reached,
            Set<String> suspects,
            Instant now) {
        this.suspects = suspects;
        this.leaders = leaders;
        this.reached = reached;
        this.now = now;
        Map<Route, List<Silence>> silences = new HashMap<>();
        trials.stream()
                .filter(trial -> trial.stage() == PartitionTrial.Stage.ELECTED)
                .forEach(trial -> {
                    for (PartitionTrial.Track track : trial.tracks()) {
                        track.rate().ifPresent(rate -> {
                            Route route = toRoute(trial, track);
                            silences.computeIfAbsent(route, unused -> new ArrayList<>())
                                    .add(new Silence(rate, measureSilence(trial)));
                            if (rate.isActive()) {
                                active.add(route);
                            }
                        });
                    }
                });
        silences.forEach((route, partitions) -> {
            if (Silence.isImprobable(partitions)) {
                stopped.add(route);
            }
        });
    }

    PartitionTrial judge(PartitionTrial trial) {
        return trial.stage() == PartitionTrial.Stage.ELECTED
                ? trial.withTracks(trial.tracks().stream()
                        .map(track -> judge(trial, track))
                        .toList())
                : trial;
    }

    private PartitionTrial.Track judge(PartitionTrial trial, PartitionTrial.Track track) {
        boolean hasReached = findLeader(trial)
                .filter(broker -> reached.contains(track.position(), broker))
                .isPresent();
        if (track.rate().isEmpty()) {
            // A busy watermark also stands for the followers of its own partition.
            boolean isExempt = hasReached && track.position().kind() != ClientPosition.Kind.WRITES;
            return isExempt || trial.hasAdvanced(track, now) ? track.excuse() : track;
        }
        Route route = toRoute(trial, track);
        if (hasReached || track.hasUsedNewLeader() || !active.contains(route)) {
            return track.excuse();
        }
        if (stopped.contains(route) && trial.isOverdue(now)) {
            return track.require();
        }
        if (!measureSilence(trial).equals(MAX_SILENCE)) {
            return track;
        }
        return suspects.contains(route.client()) ? track.require() : track.excuse();
    }

    private Duration measureSilence(PartitionTrial trial) {
        return Collections.min(List.of(MAX_SILENCE, Duration.between(trial.since(), now)));
    }

    private Route toRoute(PartitionTrial trial, PartitionTrial.Track track) {
        return new Route(
                track.position().name(), findLeader(trial).filter(broker -> reached.containsAny(track.position())));
    }

    private Optional<BrokerId> findLeader(PartitionTrial trial) {
        return leaders.getOrDefault(trial.id(), Optional.empty());
    }
}
