package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.StepContext;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The run note with the end offsets just after an application's stop, in topics that others go on writing. Its own records
 * lie before them.
 *
 * @param ends the end offsets by partition
 */
record StopOffsets(Instant stoppedAt, Map<String, Long> ends) {
    private static final NoteKey<StopOffsets> KEY = new NoteKey<>("kafka/stop-offsets", StopOffsets.class);

    /** Lists the topics in which records of the stopped application may not have arrived. */
    static List<StepObjection> findOutstanding(ApplicationChecks checks, Set<String> topics) {
        StepContext context = checks.poll().context();
        Instant stoppedAt = checks.move().since();
        if (topics.isEmpty() || context.now().isBefore(stoppedAt.plus(LastRecords.QUIET_TIME))) {
            return LastRecords.withoutWaived(
                    topics.stream()
                            .map(topic -> LastRecords.toObjection(
                                    topic, "may still get its last records in " + checks.from()))
                            .toList(),
                    context);
        }
        Map<PartitionId, LogSpan> logs = new HashMap<>(
                checks.poll().clusters().readConsumption(checks.from()).selectLogs(topics));
        NoteKey<StopOffsets> key = KEY.child(checks.application().name());
        StopOffsets offsets = context.notes()
                .find(key)
                .filter(known -> known.stoppedAt.equals(stoppedAt))
                .orElseGet(() -> new StopOffsets(
                        stoppedAt,
                        logs.entrySet().stream()
                                .collect(Collectors.toMap(log -> log.getKey().toString(), log -> log.getValue()
                                        .end()))));
        context.notes().put(key, offsets);
        logs.replaceAll((partition, log) -> log.limitTo(offsets.ends.getOrDefault(partition.toString(), 0L)));
        return checks.lastRecords().findUnarrived(logs);
    }
}
