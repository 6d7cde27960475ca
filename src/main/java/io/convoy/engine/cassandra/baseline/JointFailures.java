package io.convoy.engine.cassandra.baseline;

import io.convoy.engine.cassandra.baseline.PossibleLoss.Cause;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the ranges of which so many replicas have failed together, while their clients wrote, that an acknowledged write
 * may be left on fewer than a quorum read is sure to ask.
 *
 * @param events all events of the datacenter
 * @param provenAt the time after which they count
 * @param isRepairCheap whether all ranges can be repaired, even on a suspicion
 * @param isDestination whether the datacenter stays. Its outages count without clients too, because it can lose deletions.
 */
public record JointFailures(
        List<PossibleLoss> events, Instant provenAt, int replicas, boolean isRepairCheap, boolean isDestination) {
    private static final Set<Cause> FAILURES = Set.of(Cause.LOST_STORAGE, Cause.JOINT_OUTAGE, Cause.UNWATCHED_OUTAGE);

    /** Returns those of the datacenter's host ids whose ranges include all such ranges. */
    public Set<String> selectNodes(Set<String> members) {
        Set<String> failed = events.stream()
                .filter(event -> event.at().isAfter(provenAt) && canHideWrite(event))
                .filter(event -> !event.wasIdle() || (isDestination && event.cause() != Cause.LOST_STORAGE))
                .map(PossibleLoss::hostId)
                .collect(Collectors.toCollection(HashSet::new));
        if (failed.isEmpty()) {
            return Set.of();
        }
        if (isRepairCheap) {
            return members;
        }
        if (!members.containsAll(failed)) {
            if (!listNodesWith(Cause.FEWER_NODES).isEmpty()) {
                return members;
            }
            failed.addAll(listNodesWith(Cause.NEW_STORAGE));
            failed.retainAll(members);
        }
        return failed;
    }

    /** A quorum of one or two replicas includes them all, but what they all lose may be left on one replica of the origin. */
    private boolean canHideWrite(PossibleLoss event) {
        long failedReplicas = isRepairCheap && event.cause() == Cause.LOST_STORAGE
                ? countNodesThatEverFailed()
                : event.countFailedReplicas(replicas);
        return FAILURES.contains(event.cause())
                && (isDestination
                        ? failedReplicas > replicas / 2
                        : replicas > 2 && failedReplicas >= (replicas + 1) / 2);
    }

    private long countNodesThatEverFailed() {
        return events.stream()
                .filter(event ->
                        !event.wasIdle() && (FAILURES.contains(event.cause()) || event.cause() == Cause.UNSEEN_OUTAGE))
                .map(PossibleLoss::hostId)
                .distinct()
                .count();
    }

    private List<String> listNodesWith(Cause cause) {
        return events.stream()
                .filter(event -> event.cause() == cause && event.at().isAfter(provenAt))
                .map(PossibleLoss::hostId)
                .toList();
    }
}
