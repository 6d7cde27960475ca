package io.convoy.kafka.cutover;

import io.convoy.execution.guard.DeletionGuard;
import io.convoy.execution.guard.StepObjections;
import io.convoy.execution.notes.StepObjection;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.RunState.Direction;
import io.convoy.execution.run.StepContext;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.clients.BrokerMetricsReader;
import io.convoy.kafka.clients.ClientNames;
import io.convoy.kafka.clients.ClientSample;
import io.convoy.kafka.clients.ClientSampler;
import io.convoy.kafka.model.MigrationBlocker;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import io.convoy.plan.model.KafkaStep.LeaveClients;
import io.convoy.plan.model.KafkaStep.NameClients;
import io.convoy.plan.model.PlannedBroker;
import io.convoy.plan.model.Step;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Repeats the cutover's check before the old brokers of a shared cluster stop, which may be days later. It protects clients, not
 * stored records, so each of its objections can be waived.
 */
@Singleton
public class ReturnedClientsGuard implements DeletionGuard {

    /**
     * How long a successful check is reused. A check reads every partition, and the step is polled often while brokers
     * stop.
     */
    private static final Duration CLEARANCE_VALIDITY = Duration.ofSeconds(30);

    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(10);
    private static final String NOTE_KEY = "kafka-clients/clearance";

    /** The latest check that had no objection, and the old brokers that were running then. */
    record Clearance(Instant at, Set<Integer> brokers) {}

    private final ClientSampler sampler;

    @Inject
    public ReturnedClientsGuard(KafkaConnections connections, BrokerMetricsReader metricsReader) {
        this(ClientSampler.of(connections, metricsReader));
    }

    ReturnedClientsGuard(ClientSampler sampler) {
        this.sampler = sampler;
    }

    @Override
    public Optional<StepObjection> findRisk(Step step, Position position) {
        return findCutover(step, position)
                .map(cutover -> StepObjection.loss(
                        "clients",
                        cutover.datacenter(),
                        "clients that know only the brokers of " + cutover.datacenter()
                                + " cannot connect after their next restart"));
    }

    private static Optional<LeaveClients> findCutover(Step step, Position position) {
        return step instanceof RetireNodes retirement && position.direction() == Direction.FORWARD
                ? position.completedSteps(LeaveClients.class)
                        .filter(cutover -> cutover.brokers().stream().anyMatch(broker -> retirement.nodes().stream()
                                .anyMatch(node -> node.name().equals(broker.node()))))
                        .findFirst()
                : Optional.empty();
    }

    @Override
    public Optional<Outcome> check(Step step, Position position, StepContext context) {
        LeaveClients cutover = findCutover(step, position).orElseThrow();
        Optional<Clearance> clearance = context.notes().find(NOTE_KEY, Clearance.class);
        if (clearance
                .filter(last -> last.at().plus(CLEARANCE_VALIDITY).isAfter(context.now()))
                .isPresent()) {
            return Optional.empty();
        }
        Set<Integer> runningBrokers =
                cutover.brokers().stream().map(PlannedBroker::id).collect(Collectors.toSet());
        runningBrokers.retainAll(sampler.listLiveBrokers(context.cluster()));
        boolean hasStopBegun = runningBrokers.isEmpty()
                || clearance
                        .filter(last -> !runningBrokers.containsAll(last.brokers()))
                        .isPresent();
        if (hasStopBegun) {
            return Optional.empty();
        }
        Optional<Outcome> obstacle = checkClients(cutover, position, context);
        if (obstacle.isEmpty()) {
            context.notes().put(NOTE_KEY, new Clearance(context.now(), runningBrokers));
        }
        return obstacle;
    }

    private Optional<Outcome> checkClients(LeaveClients cutover, Position position, StepContext context) {
        Set<String> waivedClients = ClientNames.listWaived(context);
        ClientWatch watch = pollClients(cutover, context, waivedClients);
        Optional<ClientConfirmation> confirmation = ClientConfirmation.find(context.notes());
        Set<String> confirmedClients =
                confirmation.map(ClientConfirmation::clients).orElse(Set.of());
        // The operator's answer covers every client that was running at that time, including idle ones.
        List<ClientObservation> remaining = watch.listObservations().stream()
                .filter(observation ->
                        !waivedClients.contains(observation.name()) && !confirmedClients.contains(observation.name()))
                .filter(observation ->
                        confirmation.isEmpty() || observation.kind().isRequest())
                .toList();
        List<StepObjection> objections = new ArrayList<>(ClientObservation.toObjections(remaining));
        boolean mustSeeAll = isCountingRequests(position)
                && confirmation.filter(ClientConfirmation::includesUnobserved).isEmpty();
        if (mustSeeAll && !watch.listFailures().isEmpty()) {
            objections.add(StepObjection.waivable(
                    ClientNames.TYPE,
                    "(unobserved)",
                    "Convoy cannot see all clients: " + MigrationBlocker.abbreviateList(watch.listFailures())));
        }
        Optional<Outcome> obstacle = StepObjections.raise(
                context,
                "The brokers of " + cutover.datacenter() + " keep running, because clients may still depend on them: "
                        + MigrationBlocker.abbreviateList(
                                objections.stream().map(StepObjection::name).toList())
                        + ". Check their bootstrap.servers, then waive them",
                objections,
                RECHECK_INTERVAL);
        if (obstacle.isEmpty()) {
            context.notes().putMeasurement("clients/retirement", ClientMeasurements.ofRetirement(watch, waivedClients));
        }
        return obstacle;
    }

    /**
     * Samples the clients and updates the stored watch. A run from an earlier release has no stored watch, so its
     * running clients cannot be distinguished from restarted ones.
     */
    private ClientWatch pollClients(LeaveClients cutover, StepContext context, Set<String> waivedClients) {
        ClientWatch earlier = ClientWatch.find(context.notes()).orElseGet(() -> ClientWatch.beginEmpty(context.now()));
        ClientSample sample = sampler.sampleClients(context.cluster(), cutover.brokers(), true);
        ClientWatch watch = earlier.update(sample, waivedClients, context.now());
        // Each check compares producers with the cutover's last sample, so that a producer that wrote only once remains
        // an objection.
        watch.withProducers(earlier.producers()).saveTo(context.notes());
        return watch;
    }

    /**
     * Returns whether the quota that makes brokers count requests per client is in place. Plans without JMX never set
     * it, and plans of earlier releases remove it before this check.
     */
    private static boolean isCountingRequests(Position position) {
        return position.completedSteps(NameClients.class)
                .reduce((earlier, later) -> later)
                .filter(NameClients::named)
                .isPresent();
    }
}
