package io.convoy.kafka.reassignment;

import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.KafkaModel;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.model.PartitionState;
import io.convoy.kafka.reassignment.ReassignmentScheduler.Limits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Copies replicas in simulated time. The copies that a broker sends share its rate limit, and so do those that it
 * receives. The link and the destination's own network have separate rates. Leader elections take no time.
 */
public final class SimulatedCluster {

    private final KafkaModel kafka;
    private final CopyRates rates;
    private final Map<PartitionId, List<Copy>> copies = new LinkedHashMap<>();
    private final Set<BrokerId> sources = new HashSet<>();

    public SimulatedCluster(ReassignmentRequest request, CopyRates rates) {
        this.kafka = new KafkaModel(request.partitions(), request.sides(), state -> {});
        this.rates = rates;
        request.sides().sources().forEach(broker -> sources.add(broker.id()));
    }

    private static final class Copy {
        private final BrokerId from;
        private final BrokerId to;
        private double left;

        Copy(BrokerId from, BrokerId to, long bytes) {
            this.from = from;
            this.to = to;
            this.left = bytes;
        }
    }

    public KafkaModel kafka() {
        return kafka;
    }

    public List<PartitionState> moving() {
        return copies.keySet().stream().map(kafka::partition).toList();
    }

    /** Executes the whole plan with the given poll interval, and returns how long it takes. */
    Duration move(ReassignmentPlan plan, Limits limits, Duration look) {
        ReassignmentScheduler moves = new ReassignmentScheduler(plan);
        long looks = 0;
        while (!moves.isComplete()) {
            List<PartitionId> changed = new ArrayList<>();
            moves.nextOperations(limits).forEach(operation -> changed.addAll(begin(operation)));
            changed.addAll(copy(look));
            moves.updateStates(changed.stream().distinct().map(kafka::partition).toList());
            looks++;
        }
        return look.multipliedBy(looks);
    }

    public Set<PartitionId> begin(ReassignmentOperation operation) {
        List<PartitionId> fresh = operation.partitions().stream()
                .filter(id -> !copies.containsKey(id))
                .toList();
        kafka.begin(operation, fresh);
        if (operation.phase() != ReassignmentOperation.Phase.ELECT) {
            fresh.forEach(id -> copies.put(id, copies(kafka.partition(id))));
        }
        return operation.partitions();
    }

    private static List<Copy> copies(PartitionState partition) {
        BrokerId leader = partition.replicas().leader().orElseThrow();
        return partition.replicas().adding().stream()
                .map(to -> new Copy(leader, to, partition.size().bytes()))
                .toList();
    }

    /** Copies data for the given time, and returns the partitions whose copies have finished. */
    public List<PartitionId> copy(Duration time) {
        Map<BrokerId, Integer> sending = new HashMap<>();
        Map<BrokerId, Integer> receiving = new HashMap<>();
        List<Copy> running = copies.values().stream()
                .flatMap(List::stream)
                .filter(copy -> copy.left > 0)
                .toList();
        running.forEach(copy -> {
            sending.merge(copy.from, 1, Integer::sum);
            // Traffic over the link and traffic inside the destination do not share a throttle.
            receiving.merge(place(copy), 1, Integer::sum);
        });
        for (Copy copy : running) {
            long rate = sources.contains(copy.from) ? rates.crossSiteRate() : rates.localRate();
            int sharers = Math.max(sending.getOrDefault(copy.from, 1), receiving.getOrDefault(place(copy), 1));
            copy.left -= (double) rate * time.toMillis() / 1000 / sharers;
        }
        List<PartitionId> ended = copies.entrySet().stream()
                .filter(entry -> entry.getValue().stream().allMatch(copy -> copy.left <= 0))
                .map(Map.Entry::getKey)
                .toList();
        ended.forEach(id -> {
            copies.remove(id);
            kafka.end(id);
        });
        return ended;
    }

    private BrokerId place(Copy copy) {
        return sources.contains(copy.from) ? copy.to : new BrokerId(copy.to.value() + 1_000_000);
    }
}
