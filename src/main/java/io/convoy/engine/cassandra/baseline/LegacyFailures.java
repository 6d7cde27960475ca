package io.convoy.engine.cassandra.baseline;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The part of 0.4.0's record that no pass makes up for: the failures after which a rollback must not discard the new replicas. */
record LegacyFailures(List<Failure> losses) {

    static final NoteKey<LegacyFailures> KEY = new NoteKey<>("unproven-ranges", LegacyFailures.class);

    private static final Map<String, LossEvent.Cause> CAUSES = Map.of(
            "LOST_STORAGE", LossEvent.Cause.LOST_STORAGE,
            "JOINT_OUTAGE", LossEvent.Cause.RESTART,
            "UNWATCHED_OUTAGE", LossEvent.Cause.RESTART);

    record Failure(
            String cause,
            String datacenter,
            String hostId,
            Instant at,
            int nodes,
            boolean wasIdle,
            Optional<Integer> inOneOfRacks) {}

    static List<LossEvent> listIn(RunNotes notes) {
        return notes.find(KEY).stream()
                .flatMap(stored -> stored.losses.stream())
                .flatMap(loss -> Stream.ofNullable(CAUSES.get(loss.cause))
                        .map(cause -> new LossEvent(
                                cause,
                                loss.datacenter,
                                loss.hostId,
                                loss.at,
                                Duration.ZERO,
                                loss.nodes,
                                loss.inOneOfRacks.orElse(1),
                                loss.wasIdle)))
                .toList();
    }
}
