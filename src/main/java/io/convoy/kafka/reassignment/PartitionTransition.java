package io.convoy.kafka.reassignment;

import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.model.PartitionState;
import io.convoy.kafka.model.Replicas;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The remaining work to bring one partition from its current replicas to its target. */
record PartitionTransition(PartitionState now, List<BrokerId> target, Crossing crossing) {

    PartitionTransition {
        target = List.copyOf(target);
    }

    PartitionId id() {
        return now.id();
    }

    BrokerId leader() {
        return target.get(0);
    }

    /** Returns the same transition with a newer partition state. */
    PartitionTransition seen(PartitionState later) {
        return new PartitionTransition(later, target, crossing);
    }

    /**
     * Returns the phase that the partition needs next, whether or not it has started; empty if the partition has
     * reached its target.
     */
    Optional<ReassignmentOperation.Phase> next() {
        return remaining().stream().findFirst();
    }

    /** Returns whether the cluster is already executing the next phase. */
    boolean isUnderWay() {
        return !now.waitsForLostBroker()
                && next().map(phase -> switch (phase) {
                            case ADD -> replicas().isMovingTo(added());
                            case ELECT -> replicas().isBeingReassigned();
                            case FINISH -> replicas().isMovingTo(target);
                        })
                        .orElse(false);
    }

    /** Returns the broker from which new replicas copy: the leader, or the preferred replica if there is no leader. */
    BrokerId sender() {
        return replicas().leader().orElseGet(() -> replicas().assigned().get(0));
    }

    /** Returns the brokers that receive a replica or the leadership in this phase. */
    List<BrokerId> receivers(ReassignmentOperation.Phase phase) {
        return switch (phase) {
            case ADD -> first().stream().filter(missing()::contains).toList();
            case ELECT -> List.of(leader());
            case FINISH -> missing();
        };
    }

    Set<ReassignmentOperation.Phase> remaining() {
        Set<ReassignmentOperation.Phase> remaining = EnumSet.noneOf(ReassignmentOperation.Phase.class);
        if (needsFinish()) {
            remaining.add(ReassignmentOperation.Phase.FINISH);
            if (needsAdd()) {
                remaining.add(ReassignmentOperation.Phase.ADD);
            }
        }
        if (!replicas().isLedBy(leader())) {
            remaining.add(ReassignmentOperation.Phase.ELECT);
        }
        return remaining;
    }

    /**
     * Returns the replica list for {@link ReassignmentOperation.Add}: the replicas that copy from the source, future
     * leader first, followed by all existing replicas.
     */
    List<BrokerId> added() {
        List<BrokerId> list = new ArrayList<>(first());
        replicas().present().stream().filter(broker -> !list.contains(broker)).forEach(list::add);
        return list;
    }

    /** Returns the target's replicas that do not exist yet or are still being added. */
    List<BrokerId> missing() {
        List<BrokerId> present = replicas().present();
        return target.stream().filter(broker -> !present.contains(broker)).toList();
    }

    /** Returns the number of bytes that remain to be copied. */
    long left() {
        return now.size().bytes() * missing().size();
    }

    /**
     * Returns the number of replicas that copy from the source. The others copy from the future leader within the
     * destination.
     */
    int copiesAcross() {
        if (replicas().leader().map(target::contains).orElse(false)) {
            return 0;
        }
        return (int) first().stream().filter(missing()::contains).count();
    }

    /**
     * Returns whether the target would have enough in-sync replicas at the moment when the other replicas are dropped.
     */
    boolean keepsMinInSync() {
        Set<BrokerId> inSync = new HashSet<>(missing());
        target.stream().filter(replicas().inSync()::contains).forEach(inSync::add);
        return !needsFinish() || inSync.size() >= now.minInSync(target.size());
    }

    private boolean needsAdd() {
        boolean leads =
                replicas().isLedBy(leader()) || replicas().assigned().get(0).equals(leader());
        return !leads || !replicas().inSync().containsAll(first());
    }

    private boolean needsFinish() {
        return now.listsLostBroker()
                || replicas().isBeingReassigned()
                || !replicas().assigned().equals(target);
    }

    private List<BrokerId> first() {
        return switch (crossing) {
            case ONCE -> target.subList(0, 1);
            case EVERY_REPLICA -> target;
        };
    }

    private Replicas replicas() {
        return now.replicas();
    }
}
