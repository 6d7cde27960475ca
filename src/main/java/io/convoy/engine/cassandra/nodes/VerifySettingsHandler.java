package io.convoy.engine.cassandra.nodes;

import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.settings.EffectiveSettings;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.VerifySettings;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Compares the effective Cassandra settings of new nodes with the current settings of the old (source) datacenter and
 * with the plan.
 *
 * <p>A step marked {@code beforeRoles} runs before system_auth is replicated to the new nodes, so Convoy cannot log in
 * to them yet. For a node that requires a login, such a step records that requirement instead of comparing settings.
 *
 * <p>In messages, a node's "order" is the specification from which the node was created.
 */
@Singleton
final class VerifySettingsHandler implements StatelessHandler<VerifySettings> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /**
     * How long the step waits for nodes whose settings cannot be read before it reports itself as blocked. A new node
     * may refuse logins for some seconds after system_auth has been replicated to it.
     */
    private static final Duration LOGIN_GRACE_PERIOD = Duration.ofMinutes(2);

    private final CassandraConnections connections;

    VerifySettingsHandler(CassandraConnections connections) {
        this.connections = connections;
    }

    @Override
    public Outcome advance(VerifySettings step, StepContext context) {
        Cluster cluster = context.cluster();
        ClusterConnections clusterConnections = connections.forCluster(cluster);
        Ring ring = Ring.of(clusterConnections);
        NodeResponses<EffectiveSettings> sourceSettings = NodeResponses.queryAll(
                ring.peersIn(step.source()).stream().map(Peer::address).toList(),
                node -> readSettings(clusterConnections, node),
                connections.executor());
        if (sourceSettings.results().isEmpty()
                || ring.peersIn(step.datacenter()).isEmpty()) {
            String silentDatacenter = sourceSettings.results().isEmpty() ? step.source() : step.datacenter();
            return waitOrBlock(
                    "No node of " + silentDatacenter + " answers",
                    sourceSettings.failures().values(),
                    context);
        }
        Map<String, Endpoint> endpoints = ring.cqlEndpoints();
        NodeResponses<Optional<EffectiveSettings>> targetSettings = NodeResponses.queryAll(
                ring.peersIn(step.datacenter()).stream().map(Peer::address).toList(),
                node -> step.beforeRoles()
                                && connections.requiresLogin(cluster, Objects.requireNonNull(endpoints.get(node)))
                        ? Optional.empty()
                        : Optional.of(readSettings(clusterConnections, node)),
                connections.executor());

        NewNodeSettingsCheck check = new NewNodeSettingsCheck(
                step, EffectiveSettings.commonOf(sourceSettings.results().values()));
        targetSettings
                .results()
                .forEach((node, settings) ->
                        check.addNode(clusterConnections.directory().describeNode(node), settings));
        if (!targetSettings.failures().isEmpty() && !check.hasCriticalDifferences()) {
            return waitOrBlock(
                    "Some nodes of " + step.datacenter() + " cannot be read",
                    targetSettings.failures().values(),
                    context);
        }
        return check.outcome();
    }

    private static EffectiveSettings readSettings(ClusterConnections clusterConnections, String node) {
        return EffectiveSettings.of(clusterConnections.capabilities(node).readSettings());
    }

    private static Outcome waitOrBlock(String problem, Collection<String> reasons, StepContext context) {
        String message = problem + ", so the settings are not checked and the new nodes get no data: "
                + String.join("; ", reasons);
        return Duration.between(context.attemptStarted(), context.now()).compareTo(LOGIN_GRACE_PERIOD) < 0
                ? Outcome.waiting(message, POLL_INTERVAL)
                : new Outcome.Blocked(
                        CassandraCode.LOGIN_REFUSED,
                        message
                                + ". Compare these nodes' authenticator, role_manager and client_encryption_options with"
                                + " their orders, correct them and restart the nodes; the run then continues",
                        POLL_INTERVAL.multipliedBy(10));
    }
}
