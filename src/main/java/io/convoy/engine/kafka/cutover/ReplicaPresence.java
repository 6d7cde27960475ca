package io.convoy.engine.kafka.cutover;

import io.convoy.engine.kafka.clients.ClientSampler;
import io.convoy.engine.kafka.clients.RefilledBrokers;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.PlannedBroker;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tells, during one poll, when the old brokers last had replicas. It reads the cluster at most once, and only when a
 * request needs an explanation, so the read includes any topic that has caused that request.
 */
final class ReplicaPresence implements RequestLog.ReplicaHistory {

    private final ClientSampler sampler;
    private final List<PlannedBroker> oldBrokers;
    private final StepContext context;
    private Map<String, Instant> lastSeen = Map.of();

    ReplicaPresence(ClientSampler sampler, List<PlannedBroker> oldBrokers, StepContext context) {
        this.sampler = sampler;
        this.oldBrokers = oldBrokers;
        this.context = context;
    }

    @Override
    public boolean hadReplicasSince(String node, Instant since) {
        if (lastSeen.isEmpty()) {
            read();
        }
        return lastSeen.getOrDefault(node, Instant.EPOCH).isAfter(since);
    }

    /** Adds the old brokers that have replicas now to the run's notes. */
    void read() {
        Set<Integer> holders = sampler.listReplicaHolders(context.cluster());
        lastSeen = RefilledBrokers.record(
                        context,
                        oldBrokers.stream()
                                .map(PlannedBroker::id)
                                .filter(holders::contains)
                                .toList())
                .byNode(oldBrokers);
    }
}
