package io.convoy.engine.kafka.reassignment;

import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.model.Replicas;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the conditions that every partition must meet before any replica is moved.
 *
 * <p>The request's {@code decision} holds the original and the target replicas that Convoy chose earlier. Convoy uses
 * them to recognise its own reassignments.
 *
 * @param knownBrokers the source brokers, the destination brokers, and the lost brokers, which are down and no longer
 *     waited for
 */
public record PartitionHealthChecks(ReassignmentRequest request, Set<BrokerId> knownBrokers) {

    public PartitionHealthChecks(ReassignmentRequest request) {
        this(
                request,
                Stream.concat(request.sides().brokersById().keySet().stream(), request.sides().lostBrokers().stream())
                        .collect(Collectors.toSet()));
    }

    public boolean areAllHealthy() {
        return request.partitions().stream()
                .noneMatch(partition -> isOffline(partition)
                        || isUnderMinInSync(partition)
                        || hasExternalReassignment(partition)
                        || isOnUnknownBroker(partition));
    }

    List<MigrationBlocker> findBlockers() {
        List<MigrationBlocker> blockers = new ArrayList<>();
        addBlockerIfAny(
                blockers,
                this::isOffline,
                "Partitions without a live, in-sync leader: ",
                "Start their brokers again first; offline partitions cannot be copied");
        addBlockerIfAny(
                blockers,
                this::isUnderMinInSync,
                "Partitions below min.insync.replicas: ",
                "Wait until their replicas have caught up, or repair the brokers that lag");
        addBlockerIfAny(
                blockers,
                this::hasExternalReassignment,
                "Partitions with a reassignment that Convoy did not start: ",
                "Wait until it has ended or cancel it, and pause Cruise Control and similar tools during the move");
        addBlockerIfAny(
                blockers,
                this::isOnUnknownBroker,
                "Partitions with replicas on brokers that are neither source nor destination: ",
                "List every broker of the cluster as source or destination. During a run, convoy amend adds a broker");
        return blockers;
    }

    /**
     * Returns the partitions below {@code min.insync.replicas}. The caller starts no further partition move until they
     * have recovered.
     */
    public List<PartitionId> findUnderMinInSync() {
        return request.partitions().stream()
                .filter(this::isUnderMinInSync)
                .map(PartitionState::id)
                .toList();
    }

    private void addBlockerIfAny(
            List<MigrationBlocker> blockers, Predicate<PartitionState> isUnhealthy, String reason, String remedy) {
        List<PartitionId> unhealthy = request.partitions().stream()
                .filter(isUnhealthy)
                .map(PartitionState::id)
                .toList();
        if (!unhealthy.isEmpty()) {
            blockers.add(new MigrationBlocker(reason + MigrationBlocker.abbreviateList(unhealthy), remedy));
        }
    }

    private boolean isOffline(PartitionState partition) {
        Replicas replicas = partition.replicas();
        return replicas.leader().filter(replicas.inSync()::contains).isEmpty();
    }

    /**
     * Returns whether an online partition has fewer in-sync replicas than {@code min.insync.replicas}. Replicas that
     * are being added do not count. The minimum is capped at the number of replicas planned for the partition. If none
     * are planned yet, or the migration continues without a broker that is down, it is capped at the number of existing
     * replicas.
     */
    private boolean isUnderMinInSync(PartitionState partition) {
        Replicas replicas = partition.replicas();
        long inSync =
                replicas.existing().stream().filter(replicas.inSync()::contains).count();
        if (inSync >= partition.minInSync()) {
            return false;
        }
        int factor = request.decision()
                .to()
                .findReplicas(partition.id())
                .map(List::size)
                .filter(ignored -> request.sides().lostBrokers().isEmpty())
                .orElse(replicas.existing().size());
        return !isOffline(partition) && inSync < partition.effectiveMinInSync(factor);
    }

    private boolean hasExternalReassignment(PartitionState partition) {
        return partition.replicas().isBeingReassigned()
                && !partition.isMovingToLostBroker()
                && !request.decision()
                        .explainsReassignment(partition, request.sides().lostBrokers());
    }

    private boolean isOnUnknownBroker(PartitionState partition) {
        return !knownBrokers.containsAll(partition.replicas().assigned());
    }
}
