package io.convoy.kafka.reassignment;

import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.Objection;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.model.PartitionState;
import io.convoy.kafka.model.Replicas;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the conditions that every partition must meet before any replica is moved.
 *
 * @param knownBrokers the source, destination and lost brokers
 */
public record HealthChecks(ReassignmentRequest request, Set<BrokerId> known) {

    public HealthChecks(ReassignmentRequest request) {
        this(
                request,
                Stream.concat(request.sides().all().keySet().stream(), request.sides().lost().stream())
                        .collect(Collectors.toSet()));
    }

    public boolean areWell() {
        return request.partitions().stream()
                .noneMatch(partition -> isOffline(partition)
                        || isUnderMinInSync(partition)
                        || isSomebodyElses(partition)
                        || isOnUnknownBroker(partition));
    }

    List<Objection> objections() {
        List<Objection> objections = new ArrayList<>();
        check(
                objections,
                this::isOffline,
                "Partitions without a live, in-sync leader: ",
                "Start their brokers again first; offline partitions cannot be copied");
        check(
                objections,
                this::isUnderMinInSync,
                "Partitions below min.insync.replicas: ",
                "Wait until their replicas have caught up, or repair the brokers that lag");
        check(
                objections,
                this::isSomebodyElses,
                "Partitions with a reassignment that Convoy did not start: ",
                "Wait until it has ended or cancel it, and pause Cruise Control and similar tools during the move");
        check(
                objections,
                this::isOnUnknownBroker,
                "Partitions with replicas on brokers that are neither source nor destination: ",
                "List every broker of the cluster as source or destination");
        return objections;
    }

    /** Returns the partitions below {@code min.insync.replicas}. No operation starts until they have recovered. */
    public List<PartitionId> underMinInSync() {
        return request.partitions().stream()
                .filter(this::isUnderMinInSync)
                .map(PartitionState::id)
                .toList();
    }

    private void check(List<Objection> objections, Predicate<PartitionState> isIll, String reason, String remedy) {
        List<PartitionId> ill = request.partitions().stream()
                .filter(isIll)
                .map(PartitionState::id)
                .toList();
        if (!ill.isEmpty()) {
            objections.add(new Objection(reason + Objection.names(ill), remedy));
        }
    }

    private boolean isOffline(PartitionState partition) {
        Replicas replicas = partition.replicas();
        return replicas.leader().filter(replicas.inSync()::contains).isEmpty();
    }

    private boolean isUnderMinInSync(PartitionState partition) {
        Replicas replicas = partition.replicas();
        long inSync =
                replicas.present().stream().filter(replicas.inSync()::contains).count();
        if (inSync >= partition.minInSync()) {
            return false;
        }
        int factor = request.settled()
                .to()
                .of(partition.id())
                .map(List::size)
                .filter(ignored -> request.sides().lost().isEmpty())
                .orElse(replicas.present().size());
        return !isOffline(partition) && inSync < partition.minInSync(factor);
    }

    private boolean isSomebodyElses(PartitionState partition) {
        return partition.replicas().isBeingReassigned()
                && !partition.waitsForLostBroker()
                && !request.settled().explains(partition)
                && !request.settled().without(request.sides().lost()).explains(partition);
    }

    private boolean isOnUnknownBroker(PartitionState partition) {
        return !known.containsAll(partition.replicas().assigned());
    }
}
