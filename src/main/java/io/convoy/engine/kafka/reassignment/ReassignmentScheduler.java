package io.convoy.engine.kafka.reassignment;

import io.convoy.engine.kafka.model.Assignment;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.reassignment.ReassignmentOperation.Phase;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides which partitions of a reassignment advance next. A partition moves in three phases: add new replicas, elect
 * the new leader, and finish by dropping the old replicas. It enters each phase as soon as its brokers are below their
 * concurrency limit (have a free slot). So a large partition does not delay small ones, and no phase waits for the
 * whole cluster.
 *
 * <ol>
 * <li>Finishing comes first, then elections, then new copies from the source. This shortens the time in which the old
 * replicas fetch from a new leader in the destination.
 * <li>Each broker takes part in a limited number of source-to-destination copies at a time. The same limit applies
 * separately to copies between destination brokers.
 * <li>A broker receives no further copies from the source while many of its partitions wait for a later phase. Otherwise
 * thousands would pile up on both sides, and each poll would read them all.
 * <li>In one poll, a broker loses or gains only a few leaders.
 * <li>The brokers with the most bytes to send go first, because they determine the total time. Each sends its
 * partitions in the plan's order.
 * <li>Internal topics go last, with one partition at a time in each phase.
 * </ol>
 *
 * <p>The scheduler is mutable and not thread-safe.
 */
public final class ReassignmentScheduler {

    /** A copy of less may end before the clients of its partition have been sampled. */
    private static final long QUICK_COPY_BYTES = 2L << 30;

    private final Set<PartitionId> queued = new HashSet<>();
    private final Map<PartitionId, PartitionTransition> started = new LinkedHashMap<>();
    private final Map<BrokerId, SenderQueue> queuesBySender = new TreeMap<>();
    private final List<PartitionTransition> queuedInternal = new ArrayList<>();

    public ReassignmentScheduler(ReassignmentPlan plan) {
        for (PartitionTransition transition : plan.pending()) {
            if (!isNotStarted(transition)) {
                started.put(transition.id(), transition);
            } else if (transition.id().isInternal()) {
                queuedInternal.add(transition);
            } else {
                queued.add(transition.id());
                queuesBySender
                        .computeIfAbsent(transition.sender(), ignored -> new SenderQueue())
                        .add(transition);
            }
        }
    }

    private static boolean isNotStarted(PartitionTransition transition) {
        return transition.nextPhase().equals(Optional.of(Phase.ADD))
                && !transition.current().replicas().isBeingReassigned();
    }

    /**
     * The concurrency limits for each broker.
     *
     * @param copies the maximum number of copies that a broker sends, and receives, at a time
     * @param elections the maximum number of leaders that a broker loses, and gains, in one poll
     */
    public record Limits(int copies, int elections) {}

    /**
     * What must wait although the brokers have free slots.
     *
     * @param starts how many further partitions of applications may start to move
     * @param elections the partitions that keep their leader for now
     * @param finishes the partitions that keep their old replicas for now
     * @param isWindingDown whether no further partition may start, not even an internal one
     * @param sampled if present, the only partitions whose quick copies may start
     */
    public record Holds(
            int starts,
            Set<PartitionId> elections,
            Set<PartitionId> finishes,
            boolean isWindingDown,
            Optional<Set<PartitionId>> sampled) {
        public static final Holds NONE = new Holds(Integer.MAX_VALUE, Set.of(), Set.of());

        public Holds(int starts, Set<PartitionId> elections, Set<PartitionId> finishes) {
            this(starts, elections, finishes, false, Optional.empty());
        }

        private boolean canStart(PartitionTransition transition) {
            return transition.current().size().bytes() >= QUICK_COPY_BYTES
                    || sampled.map(ids -> ids.contains(transition.id())).orElse(true);
        }

        private boolean isHeld(PartitionTransition transition) {
            return (transition.nextPhase().equals(Optional.of(Phase.ELECT)) ? elections : finishes)
                    .contains(transition.id());
        }
    }

    /** Returns the number of partitions that have not reached their target. */
    public int pendingCount() {
        return started.size()
                + queuedInternal.size()
                + queuesBySender.values().stream().mapToInt(SenderQueue::size).sum();
    }

    /** Returns the bytes that remain to be copied, including running copies. */
    public long remainingBytes() {
        return Stream.concat(started.values().stream(), queuedInternal.stream())
                        .mapToLong(PartitionTransition::remainingBytes)
                        .sum()
                + queuesBySender.values().stream()
                        .mapToLong(SenderQueue::remainingBytes)
                        .sum();
    }

    /** Lists the partitions of applications whose copies may both start and end soon. Every sender gets its share of the limit. */
    public List<PartitionId> listUpcoming(int limit) {
        return interleave(queuesBySender.values().stream()
                        .map(SenderQueue::listQuickCopies)
                        .toList())
                .limit(limit)
                .toList();
    }

    /** Returns the first element of each list, then the second of each, and so on. */
    private static Stream<PartitionId> interleave(List<List<PartitionId>> lists) {
        int longest = lists.stream().mapToInt(List::size).max().orElse(0);
        return IntStream.range(0, longest).boxed().flatMap(index -> lists.stream()
                .filter(list -> index < list.size())
                .map(list -> list.get(index)));
    }

    /** Returns whether the partition needs a first copy that the cluster does not show yet. */
    public boolean isAwaitingCopy(PartitionId id) {
        PartitionTransition transition = started.get(id);
        return transition == null ? queued.contains(id) : isNotStarted(transition);
    }

    public boolean isComplete() {
        return started.isEmpty()
                && queuedInternal.isEmpty()
                && queuesBySender.values().stream().allMatch(SenderQueue::isEmpty);
    }

    /**
     * Returns the partitions that have started to move and have not reached their target. The caller needs to refresh
     * only their state from the cluster before it asks for the next operations.
     */
    public Set<PartitionId> startedPartitions() {
        return started.keySet();
    }

    /**
     * Updates the state of the started partitions and removes those that have reached their target. Other partitions
     * are ignored.
     */
    public void updateStates(Collection<PartitionState> partitions) {
        partitions.forEach(state -> started.computeIfPresent(state.id(), (id, transition) -> {
            PartitionTransition updated = transition.withState(state);
            return updated.nextPhase().isPresent() ? updated : null;
        }));
    }

    /**
     * Returns the operations to submit now. An operation that was submitted but is not visible in the cluster's state
     * yet is returned again.
     */
    public List<ReassignmentOperation> nextOperations(Limits limits) {
        return nextOperations(limits, Holds.NONE);
    }

    public List<ReassignmentOperation> nextOperations(Limits limits, Holds holds) {
        SlotAllocation slots = new SlotAllocation(limits);
        started.values().forEach(slots::reserveIfRunning);
        started.values().stream()
                .filter(transition -> !holds.isHeld(transition))
                .forEach(slots::startNextPhaseIfFree);
        if (!holds.isWindingDown()) {
            startQueued(slots, holds);
        }
        return slots.toOperations();
    }

    private void startQueued(SlotAllocation slots, Holds holds) {
        // Partitions that already have replicas on both sides can fill a batch without having started, so one always
        // may.
        long maxStarted = Math.max(1, (long) started.size() + holds.starts());
        queuesBySender.values().removeIf(SenderQueue::isEmpty);
        List<Map.Entry<BrokerId, SenderQueue>> senderQueues = queuesBySender.entrySet().stream()
                .sorted(Comparator.comparingLong(
                        senderQueue -> -senderQueue.getValue().bytes()))
                .toList();
        for (int pass = 0; pass < slots.limits.copies(); pass++) {
            for (Map.Entry<BrokerId, SenderQueue> senderQueue : senderQueues) {
                if (started.size() < maxStarted && slots.canSend(senderQueue.getKey())) {
                    senderQueue
                            .getValue()
                            .pollNext(slots, holds)
                            .ifPresent(transition -> startTransition(transition, slots));
                }
            }
        }
        if (senderQueues.isEmpty()
                && holds.finishes().isEmpty()
                && !queuedInternal.isEmpty()
                && slots.hasFreeSlots(queuedInternal.get(0), Phase.ADD)) {
            startTransition(queuedInternal.remove(0), slots);
        }
    }

    private void startTransition(PartitionTransition transition, SlotAllocation slots) {
        queued.remove(transition.id());
        started.put(transition.id(), transition);
        slots.startPhase(transition, Phase.ADD);
    }

    /** The partitions that one broker has yet to send, in priority order and grouped by their receivers. */
    private static final class SenderQueue {
        private final Map<List<BrokerId>, Deque<QueuedTransition>> queuesByReceivers = new HashMap<>();
        private int size;
        private long bytes;
        private long remainingBytes;

        private record QueuedTransition(int position, PartitionTransition transition) {}

        void add(PartitionTransition transition) {
            queuesByReceivers
                    .computeIfAbsent(transition.receiversIn(Phase.ADD), ignored -> new ArrayDeque<>())
                    .add(new QueuedTransition(size, transition));
            size++;
            bytes += transition.current().size().bytes();
            remainingBytes += transition.remainingBytes();
        }

        int size() {
            return size;
        }

        long remainingBytes() {
            return remainingBytes;
        }

        boolean isEmpty() {
            return size == 0;
        }

        long bytes() {
            return bytes;
        }

        Optional<PartitionTransition> pollNext(SlotAllocation slots, Holds holds) {
            return queuesByReceivers.entrySet().stream()
                    .filter(queue -> slots.canReceive(queue.getKey())
                            && holds.canStart(queue.getValue().element().transition()))
                    .min(Comparator.comparingInt(
                            queue -> queue.getValue().element().position()))
                    .map(Map.Entry::getKey)
                    .map(this::removeFirstFor);
        }

        /** Takes turns between the receivers, beginning with the partition that is due first. */
        List<PartitionId> listQuickCopies() {
            return interleave(queuesByReceivers.values().stream()
                            .sorted(Comparator.comparingInt(
                                    queue -> queue.element().position()))
                            .map(SenderQueue::listQuickHead)
                            .toList())
                    .toList();
        }

        private static List<PartitionId> listQuickHead(Deque<QueuedTransition> queue) {
            List<PartitionId> quick = new ArrayList<>();
            long totalBytes = 0;
            for (QueuedTransition next : queue) {
                totalBytes += next.transition().current().size().bytes();
                if (totalBytes >= QUICK_COPY_BYTES) {
                    break;
                }
                quick.add(next.transition().id());
            }
            return quick;
        }

        private PartitionTransition removeFirstFor(List<BrokerId> receivers) {
            Deque<QueuedTransition> queue = Objects.requireNonNull(queuesByReceivers.get(receivers));
            PartitionTransition next = queue.remove().transition();
            if (queue.isEmpty()) {
                queuesByReceivers.remove(receivers);
            }
            size--;
            bytes -= next.current().size().bytes();
            remainingBytes -= next.remainingBytes();
            return next;
        }
    }

    /**
     * Counts the copies and leader elections of every broker against its concurrency limits during one poll; each takes
     * one slot. It also collects the operations that are started in that poll.
     */
    private static final class SlotAllocation {
        private static final int MAX_WAITING_PER_SLOT = 3;

        private final Limits limits;
        private final Map<BrokerId, Integer> waitingByLeader = new HashMap<>();
        private final Map<Phase, Map<BrokerId, int[]>> usedSlots = new HashMap<>();
        private final Set<Phase> internalPhasesInUse = EnumSet.noneOf(Phase.class);
        private final Map<PartitionId, List<BrokerId>> toAdd = new HashMap<>();
        private final Map<PartitionId, BrokerId> toElect = new HashMap<>();
        private final Map<PartitionId, List<BrokerId>> toFinish = new HashMap<>();

        SlotAllocation(Limits limits) {
            this.limits = limits;
        }

        /**
         * Counts a running replica copy against the concurrency limits of its sending and receiving brokers. If a copy
         * was submitted but the cluster's metadata does not show it yet, this method schedules it again.
         */
        void reserveIfRunning(PartitionTransition transition) {
            Phase phase = transition.nextPhase().orElseThrow();
            if (transition.isInProgress() && phase != Phase.ELECT) {
                occupySlots(transition, phase);
            } else if (phase == Phase.ADD) {
                startPhase(transition, phase);
            }
        }

        void startNextPhaseIfFree(PartitionTransition transition) {
            Phase phase = transition.nextPhase().orElseThrow();
            if (phase == Phase.ADD || transition.isInProgress()) {
                return;
            }
            if (hasFreeSlots(transition, phase)) {
                startPhase(transition, phase);
            } else {
                waitingByLeader.merge(transition.targetLeader(), 1, Integer::sum);
            }
        }

        /**
         * Returns whether the broker is below its limit of concurrent copies, so that it may send another partition to
         * the destination.
         */
        boolean canSend(BrokerId broker) {
            return slotCounts(Phase.ADD, broker)[0] < limits.copies();
        }

        boolean canReceive(List<BrokerId> brokers) {
            return brokers.stream()
                    .allMatch(broker -> slotCounts(Phase.ADD, broker)[1] < limits.copies()
                            && waitingByLeader.getOrDefault(broker, 0) / MAX_WAITING_PER_SLOT < limits.copies());
        }

        boolean hasFreeSlots(PartitionTransition transition, Phase phase) {
            int limit = phase == Phase.ELECT ? limits.elections() : limits.copies();
            return !(transition.id().isInternal() && internalPhasesInUse.contains(phase))
                    && slotCounts(phase, transition.sender())[0] < limit
                    && transition.receiversIn(phase).stream().allMatch(broker -> slotCounts(phase, broker)[1] < limit);
        }

        void startPhase(PartitionTransition transition, Phase phase) {
            occupySlots(transition, phase);
            switch (phase) {
                case ADD -> {
                    if (!transition.isAlreadyAdded()) {
                        toAdd.put(transition.id(), transition.replicasAfterAdd());
                    }
                }
                case ELECT -> toElect.put(transition.id(), transition.targetLeader());
                case FINISH -> toFinish.put(transition.id(), transition.target());
            }
        }

        private void occupySlots(PartitionTransition transition, Phase phase) {
            slotCounts(phase, transition.sender())[0]++;
            transition.receiversIn(phase).forEach(broker -> slotCounts(phase, broker)[1]++);
            if (transition.id().isInternal()) {
                internalPhasesInUse.add(phase);
            }
        }

        /**
         * Returns the broker's mutable counters for a phase of the move: the number of partitions that it sends at
         * index 0, and the number that it receives at index 1.
         */
        private int[] slotCounts(Phase phase, BrokerId broker) {
            return usedSlots
                    .computeIfAbsent(phase, ignored -> new HashMap<>())
                    .computeIfAbsent(broker, ignored -> new int[2]);
        }

        List<ReassignmentOperation> toOperations() {
            List<ReassignmentOperation> operations = new ArrayList<>();
            if (!toFinish.isEmpty()) {
                operations.add(new ReassignmentOperation.Finish(new Assignment(toFinish)));
            }
            if (!toElect.isEmpty()) {
                operations.add(new ReassignmentOperation.Elect(toElect));
            }
            if (!toAdd.isEmpty()) {
                operations.add(new ReassignmentOperation.Add(new Assignment(toAdd)));
            }
            return operations;
        }
    }
}
