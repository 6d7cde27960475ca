package io.convoy.engine.kafka.partitions;

import io.convoy.common.base.RunId;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.reassignment.ReassignmentRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Confirms that a partition's replication factor has changed before a move adopts the new one. A broker whose metadata
 * lags can report the extra replicas that a partition had while it was moving, and the move would then keep them.
 */
final class ReplicationFactorChanges {

    static final Duration CONFIRMATION_TIME = Duration.ofSeconds(10);

    private record Change(PartitionId partition, List<BrokerId> replicas) {}

    private final Map<RunId, Map<Change, Instant>> firstSeenByRun = new ConcurrentHashMap<>();

    /** Returns the partitions with a changed replication factor that has not yet lasted for the confirmation time. */
    List<PartitionId> findUnconfirmed(RunId run, ReassignmentRequest request, Instant now) {
        Map<Change, Instant> earlier = firstSeenByRun.getOrDefault(run, Map.of());
        Map<Change, Instant> firstSeen = request.partitions().stream()
                .filter(request::hasChangedReplicationFactor)
                // The planner refuses another tool's running reassignment, which must be reported at once.
                .filter(partition -> !partition.replicas().isBeingReassigned()
                        || request.decision()
                                .explainsReassignment(partition, request.sides().lostBrokers()))
                .map(ReplicationFactorChanges::toChange)
                .collect(Collectors.toMap(change -> change, change -> earlier.getOrDefault(change, now)));
        if (firstSeen.isEmpty()) {
            firstSeenByRun.remove(run);
        } else {
            firstSeenByRun.put(run, firstSeen);
        }
        return firstSeen.entrySet().stream()
                .filter(change -> change.getValue().plus(CONFIRMATION_TIME).isAfter(now))
                .map(change -> change.getKey().partition())
                .sorted()
                .toList();
    }

    private static Change toChange(PartitionState partition) {
        return new Change(partition.id(), partition.reportedReplicas().existing());
    }
}
