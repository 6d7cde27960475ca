package io.convoy.kafka.brokers;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Plurals;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.client.LiveCluster;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.LiveBrokers;
import io.convoy.plan.model.KafkaStep.LeaveBrokers;
import io.convoy.plan.model.PlannedBroker;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Unregisters stopped brokers from the cluster. It never unregisters one that has a replica. */
@Singleton
public class LeaveBrokersHandler implements StatelessHandler<LeaveBrokers> {

    private static final Duration SOON = Duration.ofSeconds(2);

    private final KafkaConnections links;

    public LeaveBrokersHandler(KafkaConnections links) {
        this.links = links;
    }

    @Override
    public Class<LeaveBrokers> stepType() {
        return LeaveBrokers.class;
    }

    @Override
    public Outcome advance(LeaveBrokers step, StepContext context) {
        LiveCluster live = links.to(context.cluster());
        return obstacle(step.brokers(), live.replicas(), live.brokers()).orElseGet(() -> forget(step, live));
    }

    private static Outcome forget(LeaveBrokers step, LiveCluster live) {
        step.brokers().forEach(broker -> live.unregister(new BrokerId(broker.id())));
        return Outcome.done("The cluster has unregistered the "
                + Plurals.format(step.brokers().size(), "broker") + " of " + step.datacenter());
    }

    /**
     * Returns the outcome to report if a broker still has replicas or is still running; empty if all may be
     * unregistered.
     */
    static Optional<Outcome> obstacle(List<PlannedBroker> leaving, Map<BrokerId, Long> replicas, LiveBrokers alive) {
        return leaving.stream()
                .flatMap(broker -> obstacle(broker, replicas, alive).stream())
                .findFirst();
    }

    private static Optional<Outcome> obstacle(PlannedBroker broker, Map<BrokerId, Long> replicas, LiveBrokers alive) {
        String name = "Broker " + broker.id() + " (" + broker.node() + ")";
        long left = replicas.getOrDefault(new BrokerId(broker.id()), 0L);
        if (left > 0) {
            return Optional.of(
                    Outcome.giveUp(name + " still has " + Plurals.format(left, "replica") + ": move them away first"));
        }
        return alive.broker(broker.id()).map(seen -> Outcome.waiting(name + " is still up", SOON));
    }
}
