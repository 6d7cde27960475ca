package io.convoy.cassandra.nodes;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.NodeAnswers;
import io.convoy.cassandra.link.NodeViews;
import io.convoy.cassandra.ring.Peer;
import io.convoy.cassandra.ring.Ring;
import io.convoy.cassandra.settings.EffectiveSettings;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.plan.model.CassandraStep.VerifySettings;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Compares the effective settings of new nodes with the current settings of the source datacenter and with the plan.
 */
@Singleton
final class VerifySettingsHandler implements StatelessHandler<VerifySettings> {

    private static final Duration CHECK_AGAIN = Duration.ofSeconds(1);

    /**
     * How long unreadable nodes are tolerated before the step blocks. A node may refuse logins for some seconds after
     * its roles have arrived.
     */
    private static final Duration GRACE = Duration.ofMinutes(2);

    private final CassandraConnections links;

    VerifySettingsHandler(CassandraConnections links) {
        this.links = links;
    }

    @Override
    public Class<VerifySettings> stepType() {
        return VerifySettings.class;
    }

    @Override
    public Outcome advance(VerifySettings step, StepContext context) {
        Cluster cluster = context.cluster();
        ClusterConnections link = links.to(cluster);
        Ring ring = Ring.of(link);
        NodeAnswers<EffectiveSettings> old = NodeAnswers.ask(
                ring.in(step.source()).stream().map(Peer::address).toList(), node -> read(link, node), links.threads());
        if (old.given().isEmpty() || ring.in(step.datacenter()).isEmpty()) {
            String missing = old.given().isEmpty() ? step.source() : step.datacenter();
            return unreadable("No node of " + missing + " answers", old.silent().values(), context);
        }
        Map<String, Endpoint> endpoints = ring.doors();
        NodeAnswers<Optional<EffectiveSettings>> found = NodeAnswers.ask(
                ring.in(step.datacenter()).stream().map(Peer::address).toList(),
                node -> step.beforeRoles() && links.requiresLogin(cluster, Objects.requireNonNull(endpoints.get(node)))
                        ? Optional.empty()
                        : Optional.of(read(link, node)),
                links.threads());

        SettingsVerdict verdict =
                new SettingsVerdict(step, EffectiveSettings.commonOf(old.given().values()));
        found.given().forEach((node, settings) -> verdict.add(label(cluster, node), settings));
        if (!found.silent().isEmpty() && !verdict.hasCriticalDifferences()) {
            return unreadable(
                    "Some nodes of " + step.datacenter() + " cannot be read",
                    found.silent().values(),
                    context);
        }
        return verdict.outcome();
    }

    private static EffectiveSettings read(ClusterConnections link, String node) {
        return EffectiveSettings.of(new NodeViews(link.cql(node)).settings());
    }

    private static Outcome unreadable(String what, Collection<String> reasons, StepContext context) {
        String message =
                what + ", so the settings are not checked and the new nodes get no data: " + String.join("; ", reasons);
        return Duration.between(context.attemptStarted(), context.now()).compareTo(GRACE) < 0
                ? Outcome.waiting(message, CHECK_AGAIN)
                : new Outcome.Blocked(
                        message
                                + ". Compare these nodes' authenticator, role_manager and client_encryption_options with"
                                + " their orders, correct them and restart the nodes; the run then continues",
                        CHECK_AGAIN.multipliedBy(10));
    }

    /**
     * Returns the node's inventory name with its address, or only the address if the inventory does not list the node.
     */
    private static String label(Cluster cluster, String address) {
        return cluster.target().stream()
                .flatMap(target -> target.datacenters().stream())
                .flatMap(planned -> planned.datacenter().nodes(cluster.name()).stream())
                .filter(node -> node.address().equals(Optional.of(address)))
                .map(node -> node.name() + " (" + address + ")")
                .findFirst()
                .orElse(address);
    }
}
