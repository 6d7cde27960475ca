package io.convoy.engine.kafka.clients;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.PlannedBroker;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The old brokers on which Kafka has placed replicas after they had been emptied. Clients must contact such a broker
 * whatever their bootstrap list says.
 *
 * @param lastSeen when each was last seen with a replica, by broker id
 */
public record RefilledBrokers(Map<Integer, Instant> lastSeen) {

    private static final NoteKey<RefilledBrokers> KEY =
            new NoteKey<>("kafka-clients/refilled-brokers", RefilledBrokers.class);

    /** Adds the old brokers that have replicas now to the run's notes, and returns all that are noted. */
    public static RefilledBrokers record(StepContext context, Collection<Integer> brokers) {
        Map<Integer, Instant> lastSeen = new TreeMap<>(
                context.notes().find(KEY).map(RefilledBrokers::lastSeen).orElse(Map.of()));
        brokers.forEach(broker -> lastSeen.put(broker, context.now()));
        RefilledBrokers updated = new RefilledBrokers(lastSeen);
        if (!brokers.isEmpty()) {
            context.notes().put(KEY, updated);
        }
        return updated;
    }

    /** Returns when each of these brokers was last seen with a replica, by node name. */
    public Map<String, Instant> byNode(List<PlannedBroker> brokers) {
        return brokers.stream()
                .collect(Collectors.toMap(
                        PlannedBroker::node, broker -> lastSeen.getOrDefault(broker.id(), Instant.EPOCH)));
    }
}
