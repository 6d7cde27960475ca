package io.convoy.kafka.sharedcluster;

import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.Provisioning;
import io.convoy.kafka.client.Quorum;
import io.convoy.kafka.config.BrokerTemplate;
import io.convoy.kafka.config.InheritedSettings;
import io.convoy.kafka.config.VersionChange;
import io.convoy.kafka.model.BrokerFile;
import io.convoy.kafka.model.Listener;
import io.convoy.kafka.model.MovingNodes;
import io.convoy.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.plan.model.PlannedNode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;

/** Derives the configuration of the brokers and controllers that join the source cluster. */
final class BrokerSettings {

    static final int BACKOFF_MILLIS = 50;
    static final int FETCH_WAIT_MILLIS = 100;

    private static final String BOOTSTRAP_CONTROLLERS = "controller.quorum.bootstrap.servers";
    private static final String SESSION = "zookeeper.session.timeout.ms";
    private static final int USUAL_CONTROLLER_PORT = 9093;

    /** Kafka's default ZooKeeper session timeout since 2.5. Earlier versions used a third of it. */
    private static final int SHORTEST_SESSION_MILLIS = 18_000;

    private BrokerSettings() {}

    static ProvisionNodes brokers(SharedClusterMigration move) {
        return template(move)
                .brokers(
                        move.nodes().destination().name(),
                        VersionChange.of(move.nodes().cluster()).target(),
                        move.numbered(),
                        move.quorum()
                                .map(quorum -> new VoterChange(move, quorum).newVoters())
                                .orElse(List.of()),
                        move.hasRacks());
    }

    static BrokerTemplate template(SharedClusterMigration move) {
        Cluster cluster = move.nodes().cluster();
        Map<String, String> settings = InheritedSettings.forSameCluster(
                move.inherited(), VersionChange.of(cluster), move.zookeeper().isPresent());
        // A follower waits this long after a leader change, and producers wait with it. Kafka's default is one second.
        settings.put("replica.fetch.backoff.ms", Integer.toString(BACKOFF_MILLIS));
        settings.put("replica.fetch.wait.max.ms", Integer.toString(FETCH_WAIT_MILLIS));
        settings.putAll(new LinkSpeed(move).settings());
        move.zookeeper().ifPresent(servers -> {
            settings.put("zookeeper.connect", servers.connect());
            settings.put(SESSION, sessionTimeout(move.inherited()));
        });
        List<Listener> quorumListeners = move.quorum()
                .map(quorum -> quorumListeners(move.inherited(), quorum))
                .orElse(List.of());
        move.quorum().ifPresent(quorum -> {
            move.observed().ifPresent(view -> settings.put("cluster.id", view.clusterId()));
            settings.put(
                    BOOTSTRAP_CONTROLLERS,
                    controllers(move, quorum, quorumListeners.get(0).port()));
        });
        return new BrokerTemplate(
                move.inherited(), settings, Provisioning.of(cluster).serverSettings(), quorumListeners);
    }

    /**
     * Returns a session timeout that is long enough to survive the few seconds without ZooKeeper while the ensemble is
     * forked.
     */
    private static String sessionTimeout(BrokerFile source) {
        return Integer.toString(
                Math.max(source.find(SESSION).map(Integer::parseInt).orElse(0), SHORTEST_SESSION_MILLIS));
    }

    /** Returns the listeners of the old controllers. Brokers connect to the first one. */
    private static List<Listener> quorumListeners(BrokerFile source, Quorum quorum) {
        List<Listener> known = Stream.concat(
                        quorum.endpoints().stream()
                                .sorted(Comparator.comparing(RaftVoterEndpoint::listener))
                                .map(endpoint -> new Listener(endpoint.listener(), endpoint.host(), endpoint.port())),
                        source.bound().stream().filter(listener -> source.controllerListenerNames()
                                .contains(listener.name())))
                .toList();
        List<Listener> named = source.controllerListenerNames().stream()
                .flatMap(name -> known.stream()
                        .filter(listener -> listener.name().equals(name))
                        .limit(1))
                .toList();
        if (!named.isEmpty() || !known.isEmpty()) {
            return named.isEmpty() ? known : named;
        }
        // An old static quorum does not report its endpoints.
        int port = source.find("controller.quorum.voters")
                .map(voters -> voters.replaceFirst(".*:", ""))
                .filter(text -> text.matches("\\d{1,5}"))
                .map(Integer::parseInt)
                .orElse(USUAL_CONTROLLER_PORT);
        return List.of(new Listener(
                source.controllerListenerNames().stream().findFirst().orElse("CONTROLLER"), "", port));
    }

    /**
     * Builds {@code controller.quorum.bootstrap.servers} from the old and the new voters. Only the new voters remain
     * when a node restarts after the migration.
     */
    private static String controllers(SharedClusterMigration move, Quorum quorum, int port) {
        MovingNodes nodes = move.nodes();
        List<PlannedNode> old = nodes.sourceControllers().isEmpty() ? nodes.sources() : nodes.sourceControllers();
        return Stream.concat(old.stream(), new VoterChange(move, quorum).newVoters().stream())
                .flatMap(node -> node.address().stream())
                .map(address -> new Endpoint(address, port).toString())
                .collect(Collectors.joining(","));
    }
}
