package io.convoy.engine.kafka.clients;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KafkaStep.NameClients;
import jakarta.inject.Singleton;
import java.time.Duration;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * Turns the brokers' per-client request metrics on or off, so that Convoy can identify by name the clients that still
 * use the old brokers. The step's {@code named} flag is true to turn them on.
 *
 * <p>Brokers keep these metrics while any client id has a quota, so this handler sets or removes a harmless quota on
 * Convoy's own client id.
 */
@Singleton
public class NameClientsHandler implements StatelessHandler<NameClients> {

    /**
     * A producer that started just before the brokers counted its request must write before the cutover's first sample. It would otherwise
     * count as restarted with the new bootstrap servers.
     */
    private static final Duration FIRST_WRITE_TIME = Duration.ofSeconds(3);

    private final KafkaConnections connections;

    public NameClientsHandler(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public Outcome advance(NameClients step, StepContext context) {
        ClientMetricsQuota quota = connections.getCluster(context.cluster()).withAdmin(ClientMetricsQuota::new);
        try {
            if (quota.setEnabled(step.named())) {
                return Outcome.waiting("The brokers begin to count requests per client id", FIRST_WRITE_TIME);
            }
        } catch (UnreachableKafkaException e) {
            if (e.getCause() instanceof UnsupportedVersionException) {
                return Outcome.done(
                        "Brokers older than 2.6 cannot count requests per client id: a person has to confirm which"
                                + " clients are left");
            }
            throw e;
        }
        return Outcome.done(
                step.named()
                        ? "Brokers count requests per client id: " + quota
                        : "Convoy's quota for its own client id is removed");
    }
}
