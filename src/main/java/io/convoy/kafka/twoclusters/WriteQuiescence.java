package io.convoy.kafka.twoclusters;

import io.convoy.execution.run.StepMemory;
import io.convoy.kafka.model.ReadingView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Tracks how long nothing has been written to a cluster. A step keeps it in its memory between polls.
 *
 * @param written the sum of the end offsets of each topic
 * @param since the time when these sums were first seen
 * @param now the time of the latest poll
 * @param grown the topics that have grown since the previous poll
 */
record WriteQuiescence(Map<String, Long> written, Instant since, Instant now, List<String> grown) {

    /** Compares the snapshot with the previous poll's sample in the step memory, and stores the result there. */
    static WriteQuiescence of(ReadingView view, Instant now, StepMemory<WriteQuiescence> memory) {
        Map<String, Long> written = view.written();
        WriteQuiescence seen = memory.get()
                .map(earlier -> earlier.next(written, now))
                .orElseGet(() -> new WriteQuiescence(written, now, now, List.of()));
        memory.set(seen);
        return seen;
    }

    private WriteQuiescence next(Map<String, Long> seen, Instant at) {
        List<String> more = seen.entrySet().stream()
                .filter(topic -> !topic.getValue().equals(written.getOrDefault(topic.getKey(), 0L)))
                .map(Map.Entry::getKey)
                .toList();
        return new WriteQuiescence(seen, more.isEmpty() ? since : at, at, more);
    }

    Duration length() {
        return Duration.between(since, now);
    }
}
