package io.convoy.engine.kafka.cutover;

import io.convoy.engine.kafka.clients.BrokerMetricsReader;
import io.convoy.engine.kafka.clients.ClientSampler;
import io.convoy.engine.kafka.clients.RefilledBrokers;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.KafkaStep.LeaveClients;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Notes the {@link RefilledBrokers} from the cutover until the retirement. While the run rests, the replicas of new topics
 * stay on the old brokers. If such a topic is deleted before the run continues, only this note explains its clients' requests.
 */
@Singleton
final class RefilledBrokersWatcher implements RunWatcher {

    private static final Logger LOG = Logger.getLogger(RefilledBrokersWatcher.class);
    private static final NoteKey<Reading> KEY = new NoteKey<>("kafka-clients/replica-reading", Reading.class);

    /** This is shorter than the time for which {@link RequestLog} lets a replica explain later requests. */
    private static final Duration INTERVAL = Duration.ofMinutes(2);

    /** The latest attempt to read the replicas. */
    record Reading(Instant at) {}

    private final ClientSampler sampler;

    @Inject
    RefilledBrokersWatcher(KafkaConnections connections, BrokerMetricsReader metricsReader) {
        this(ClientSampler.of(connections, metricsReader));
    }

    RefilledBrokersWatcher(ClientSampler sampler) {
        this.sampler = sampler;
    }

    @Override
    public Optional<Outcome> watch(Position position, StepContext context) {
        position.remainingSteps(RetireNodes.class)
                .flatMap(retirement -> ReturnedClientsGuard.findCutover(retirement, position).stream())
                .findFirst()
                .ifPresent(cutover -> readIfDue(cutover, context));
        return Optional.empty();
    }

    private void readIfDue(LeaveClients cutover, StepContext context) {
        if (context.notes()
                .find(KEY)
                .filter(last -> context.now().isBefore(last.at().plus(INTERVAL)))
                .isPresent()) {
            return;
        }
        context.notes().put(KEY, new Reading(context.now()));
        try {
            new ReplicaPresence(sampler, cutover.brokers(), context).read();
        } catch (UnreachableKafkaException e) {
            LOG.debugf("The replicas of %s were not read: %s", context.cluster().name(), e.getMessage());
        }
    }
}
