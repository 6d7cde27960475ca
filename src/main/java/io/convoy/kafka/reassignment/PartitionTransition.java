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

/** What one partition still has to go through from where it is to its target. */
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

    /** The same after another look. */
    PartitionTransition seen(PartitionState later) {
        return new PartitionTransition(later, target, crossing);
    }

    /** What it needs next, whether or not that is under way; empty where it has arrived. */
    Optional<ReassignmentOperation.Phase> next() {
        return remaining().stream().findFirst();
    }

    /** Whether the cluster has been asked for what comes next, and goes on by itself. */
    boolean isUnderWay() {
        return !now.waitsForLostBroker()
                && next().map(phase -> switch (phase) {
                            case ADD -> replicas().isMovingTo(added());
                            case ELECT -> replicas().isBeingReassigned();
                            case FINISH -> replicas().isMovingTo(target);
                        })
                        .orElse(false);
    }

    /** From whom others copy; while nobody leads, who is preferred. */
    BrokerId sender() {
        return replicas().leader().orElseGet(() -> replicas().assigned().get(0));
    }

    /** Who gets something in this phase: a replica, or the lead. */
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

    /** What {@link ReassignmentOperation.Add} asks for: what leads later, then everything that is there. */
    List<BrokerId> added() {
        List<BrokerId> list = new ArrayList<>(first());
        replicas().present().stream().filter(broker -> !list.contains(broker)).forEach(list::add);
        return list;
    }

    /** The replicas of the target that hold nothing, or not everything, yet. */
    List<BrokerId> missing() {
        List<BrokerId> present = replicas().present();
        return target.stream().filter(broker -> !present.contains(broker)).toList();
    }

    /** Bytes that are still to be copied. */
    long left() {
        return now.size().bytes() * missing().size();
    }

    /** How many replicas are copied from the other side of the link; the rest is copied from the first of them. */
    int copiesAcross() {
        if (replicas().leader().map(target::contains).orElse(false)) {
            return 0;
        }
        return (int) first().stream().filter(missing()::contains).count();
    }

    /** Whether the target would have enough replicas in sync at the moment when the others are dropped. */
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
