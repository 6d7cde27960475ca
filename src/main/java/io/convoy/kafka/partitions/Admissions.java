package io.convoy.kafka.partitions;

import io.convoy.base.RunId;
import io.convoy.kafka.model.BrokerId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Tracks, in memory, the brokers that this instance has uncordoned for each run. A broker that was down at that time
 * may return with the cordon that an earlier step set, and Kafka would then reject reassignments to it.
 */
final class Admissions {

    private final Map<RunId, Set<BrokerId>> admitted = new ConcurrentHashMap<>();

    /**
     * Uncordons the live brokers that were not live at the previous call. They are recorded only if the action
     * succeeds.
     */
    void admit(RunId run, List<BrokerId> alive, Consumer<List<BrokerId>> admission) {
        Set<BrokerId> known = admitted.getOrDefault(run, Set.of());
        List<BrokerId> fresh =
                alive.stream().filter(broker -> !known.contains(broker)).toList();
        if (!fresh.isEmpty()) {
            admission.accept(fresh);
        }
        admitted.put(run, Set.copyOf(alive));
    }

    /** Forgets a run's brokers, so that its next step uncordons them again. */
    void end(RunId run) {
        admitted.remove(run);
    }
}
