package io.convoy.engine.k8ssandra.client;

import io.convoy.migration.execution.condition.K8ssandraCode;
import io.convoy.migration.execution.run.Outcome;
import java.time.Duration;
import java.util.function.Supplier;

/** Converts Kubernetes API errors into step outcomes. */
public final class ApiErrorPolicy {

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);
    private static final Duration BLOCKED_RETRY_INTERVAL = Duration.ofSeconds(15);

    private ApiErrorPolicy() {}

    /**
     * Runs one poll of a step and converts a Kubernetes API error into its outcome. If the API server is unavailable,
     * the step waits and retries, because the Cassandra nodes keep running during such an outage. If the API server
     * rejects a request, the step is blocked until a user fixes the cause.
     */
    public static Outcome runPoll(Supplier<Outcome> poll) {
        try {
            return poll.get();
        } catch (KubernetesException e) {
            return toOutcome(e);
        }
    }

    public static Outcome toOutcome(KubernetesException error) {
        String reason = String.valueOf(error.getMessage());
        return error.isPermanent()
                ? new Outcome.Blocked(K8ssandraCode.KUBERNETES_REFUSED, reason, BLOCKED_RETRY_INTERVAL)
                : Outcome.waiting(K8ssandraCode.KUBERNETES_UNAVAILABLE, reason, RETRY_INTERVAL);
    }
}
