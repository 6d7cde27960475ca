package io.convoy.kafka.reassignment;

import io.convoy.kafka.model.Assignment;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.model.PartitionState;
import io.convoy.kafka.reassignment.ReassignmentOperation.Phase;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides which partitions advance next. Each partition passes through its phases independently, as soon as its brokers
 * have a free slot. So a large partition does not delay small ones, and no phase waits for the whole cluster.
 *
 * <ol>
 * <li>Finishing comes first, then elections, then new copies from the source. This keeps the time short in which old
 * replicas follow a new leader.
 * <li>A broker sends and receives a limited number of copies from the source at a time, and as many within the
 * destination.
 * <li>In one poll, a broker loses or gains only a few leaders.
 * <li>The brokers with the most bytes to send go first, because they determine the total time. Each sends its largest
 * partitions first.
 * <li>Internal topics go last, with one partition at a time in each phase.
 * </ol>
 *
 * <p>The scheduler is mutable and not thread-safe.
 */
public final class RollingMoves {

    private final Map<PartitionId, PartitionTransition> begun = new LinkedHashMap<>();
    private final Map<BrokerId, Lane> waiting = new TreeMap<>();
    private final List<PartitionTransition> internal = new ArrayList<>();

    public RollingMoves(ReassignmentPlan plan) {
        for (PartitionTransition move : plan.open()) {
            if (!isUntouched(move)) {
                begun.put(move.id(), move);
            } else if (move.id().isInternal()) {
                internal.add(move);
            } else {
                waiting.computeIfAbsent(move.sender(), ignored -> new Lane()).add(move);
            }
        }
    }

    private static boolean isUntouched(PartitionTransition move) {
        return move.next().equals(Optional.of(Phase.ADD))
                && !move.now().replicas().isBeingReassigned();
    }

    /**
     * The concurrency limits for each broker.
     *
     * @param copies the maximum number of copies that a broker sends, and receives, at a time
     * @param elections the maximum number of leaders that a broker loses, and gains, in one poll
     */
    public record Limits(int copies, int elections) {}

    /** Returns the number of partitions that have not reached their target. */
    public int open() {
        return begun.size()
                + internal.size()
                + waiting.values().stream().mapToInt(Lane::size).sum();
    }

    /** Returns the bytes that remain to be copied, including running copies. */
    public long left() {
        return Stream.concat(begun.values().stream(), internal.stream())
                        .mapToLong(PartitionTransition::left)
                        .sum()
                + waiting.values().stream().mapToLong(Lane::left).sum();
    }

    public boolean isComplete() {
        return begun.isEmpty()
                && internal.isEmpty()
                && waiting.values().stream().allMatch(Lane::isEmpty);
    }

    /**
     * Returns the partitions that have started to move and have not reached their target. Only these need to be read
     * again.
     */
    public Set<PartitionId> begun() {
        return begun.keySet();
    }

    /**
     * Updates the state of the started partitions and removes those that have reached their target. Other partitions
     * are ignored.
     */
    public void see(Collection<PartitionState> partitions) {
        partitions.forEach(state -> begun.computeIfPresent(state.id(), (id, move) -> {
            PartitionTransition now = move.seen(state);
            return now.next().isPresent() ? now : null;
        }));
    }

    /**
     * Returns the operations to submit now. An operation that was submitted but is not visible in the cluster's state
     * yet is returned again.
     */
    public List<ReassignmentOperation> next(Limits limits) {
        Turn turn = new Turn(limits);
        begun.values().forEach(turn::count);
        begun.values().forEach(turn::goOn);
        begin(turn);
        return turn.operations();
    }

    private void begin(Turn turn) {
        waiting.values().removeIf(Lane::isEmpty);
        List<Map.Entry<BrokerId, Lane>> lanes = waiting.entrySet().stream()
                .sorted(Comparator.comparingLong(lane -> -lane.getValue().bytes()))
                .toList();
        for (int round = 0; round < turn.limits.copies(); round++) {
            for (Map.Entry<BrokerId, Lane> lane : lanes) {
                if (turn.maySend(lane.getKey())) {
                    lane.getValue().take(turn).ifPresent(move -> begin(move, turn));
                }
            }
        }
        if (lanes.isEmpty() && !internal.isEmpty() && turn.isFree(internal.get(0), Phase.ADD)) {
            begin(internal.remove(0), turn);
        }
    }

    private void begin(PartitionTransition move, Turn turn) {
        begun.put(move.id(), move);
        turn.start(move, Phase.ADD);
    }

    /** The partitions that one broker has yet to send, in priority order and grouped by their receivers. */
    private static final class Lane {
        private final Map<List<BrokerId>, Deque<Waiting>> queues = new HashMap<>();
        private int size;
        private long bytes;
        private long left;

        private record Waiting(int place, PartitionTransition move) {}

        void add(PartitionTransition move) {
            queues.computeIfAbsent(move.receivers(Phase.ADD), ignored -> new ArrayDeque<>())
                    .add(new Waiting(size, move));
            size++;
            bytes += move.now().size().bytes();
            left += move.left();
        }

        int size() {
            return size;
        }

        long left() {
            return left;
        }

        boolean isEmpty() {
            return size == 0;
        }

        long bytes() {
            return bytes;
        }

        Optional<PartitionTransition> take(Turn turn) {
            return queues.entrySet().stream()
                    .filter(queue -> turn.mayReceive(queue.getKey()))
                    .min(Comparator.comparingInt(
                            queue -> queue.getValue().element().place()))
                    .map(Map.Entry::getKey)
                    .map(this::take);
        }

        private PartitionTransition take(List<BrokerId> receivers) {
            Deque<Waiting> queue = Objects.requireNonNull(queues.get(receivers));
            PartitionTransition taken = queue.remove().move();
            if (queue.isEmpty()) {
                queues.remove(receivers);
            }
            size--;
            bytes -= taken.now().size().bytes();
            left -= taken.left();
            return taken;
        }
    }

    /** The slots in use on every broker during one poll, and the operations that are started in that poll. */
    private static final class Turn {
        private final Limits limits;
        private final Map<Phase, Map<BrokerId, int[]>> taken = new HashMap<>();
        private final Set<Phase> internal = EnumSet.noneOf(Phase.class);
        private final Map<PartitionId, List<BrokerId>> added = new HashMap<>();
        private final Map<PartitionId, BrokerId> elected = new HashMap<>();
        private final Map<PartitionId, List<BrokerId>> finished = new HashMap<>();

        Turn(Limits limits) {
            this.limits = limits;
        }

        /**
         * Reserves the slots of a running copy. A copy that was submitted but is not visible yet is submitted again.
         */
        void count(PartitionTransition move) {
            Phase phase = move.next().orElseThrow();
            if (move.isUnderWay() && phase != Phase.ELECT) {
                take(move, phase);
            } else if (phase == Phase.ADD) {
                start(move, phase);
            }
        }

        void goOn(PartitionTransition move) {
            Phase phase = move.next().orElseThrow();
            if (phase != Phase.ADD && !move.isUnderWay() && isFree(move, phase)) {
                start(move, phase);
            }
        }

        /** Returns whether the broker has a free slot to send another copy to the destination. */
        boolean maySend(BrokerId broker) {
            return place(Phase.ADD, broker)[0] < limits.copies();
        }

        boolean mayReceive(List<BrokerId> brokers) {
            return brokers.stream().allMatch(broker -> place(Phase.ADD, broker)[1] < limits.copies());
        }

        boolean isFree(PartitionTransition move, Phase phase) {
            int most = phase == Phase.ELECT ? limits.elections() : limits.copies();
            return !(move.id().isInternal() && internal.contains(phase))
                    && place(phase, move.sender())[0] < most
                    && move.receivers(phase).stream().allMatch(broker -> place(phase, broker)[1] < most);
        }

        void start(PartitionTransition move, Phase phase) {
            take(move, phase);
            switch (phase) {
                case ADD -> added.put(move.id(), move.added());
                case ELECT -> elected.put(move.id(), move.leader());
                case FINISH -> finished.put(move.id(), move.target());
            }
        }

        private void take(PartitionTransition move, Phase phase) {
            place(phase, move.sender())[0]++;
            move.receivers(phase).forEach(broker -> place(phase, broker)[1]++);
            if (move.id().isInternal()) {
                internal.add(phase);
            }
        }

        /**
         * Returns the broker's mutable counters for a phase: the slots used for sending at index 0, and for receiving
         * at index 1.
         */
        private int[] place(Phase phase, BrokerId broker) {
            return taken.computeIfAbsent(phase, ignored -> new HashMap<>())
                    .computeIfAbsent(broker, ignored -> new int[2]);
        }

        List<ReassignmentOperation> operations() {
            List<ReassignmentOperation> operations = new ArrayList<>();
            if (!finished.isEmpty()) {
                operations.add(new ReassignmentOperation.Finish(new Assignment(finished)));
            }
            if (!elected.isEmpty()) {
                operations.add(new ReassignmentOperation.Elect(elected));
            }
            if (!added.isEmpty()) {
                operations.add(new ReassignmentOperation.Add(new Assignment(added)));
            }
            return operations;
        }
    }
}
