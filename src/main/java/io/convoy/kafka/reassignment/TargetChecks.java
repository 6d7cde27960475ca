package io.convoy.kafka.reassignment;

import io.convoy.kafka.model.Broker;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.Objection;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.placement.Balance;
import io.convoy.kafka.placement.SourceAndDestination;
import io.convoy.kafka.placement.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that the target placement fits on the destination's disks and can be reached without falling below {@code
 * min.insync.replicas}.
 */
record TargetChecks(SourceAndDestination sides) {

    List<Objection> objections(Target target, List<PartitionTransition> courses) {
        List<Objection> objections = new ArrayList<>();
        if (!sides.fewerReplicas()) {
            objections.addAll(overfull(target.balance()));
        }
        List<PartitionId> unsafe = courses.stream()
                .filter(course -> !course.keepsMinInSync())
                .map(PartitionTransition::id)
                .toList();
        if (!unsafe.isEmpty()) {
            objections.add(new Objection(
                    "Partitions that would fall below min.insync.replicas when other replicas are dropped, because the"
                            + " remaining replicas are not in sync: "
                            + Objection.names(unsafe),
                    "Wait until those replicas have caught up"));
        }
        return objections;
    }

    private List<Objection> overfull(Balance balance) {
        Map<BrokerId, Broker> brokers = sides.all();
        List<String> overfull = balance.loads().stream()
                .filter(load -> Optional.ofNullable(brokers.get(load.broker()))
                        .flatMap(Broker::capacity)
                        .filter(most -> load.bytes().compareTo(most) > 0)
                        .isPresent())
                .map(load -> "broker " + load.broker() + " would hold " + load.bytes())
                .toList();
        return overfull.isEmpty()
                ? List.of()
                : List.of(new Objection(
                        "The destination has too little disk space: " + Objection.names(overfull)
                                + ", more than its capacity",
                        "Add brokers or disks to the destination, or shorten the retention before the move"));
    }
}
