package io.convoy.engine.kafka.brokers;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.LiveBrokers;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterKind;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.migration.nodestatus.NodeLifecycle;
import io.convoy.migration.nodestatus.ObservedNode;
import io.convoy.migration.nodestatus.StatusProbe;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Reports the status of every Kafka broker in a cluster's inventory entry, including target brokers that do not exist
 * yet.
 */
@Singleton
final class KafkaStatusProbe implements StatusProbe {

    private static final Logger LOG = Logger.getLogger(KafkaStatusProbe.class);

    private final KafkaConnections connections;

    KafkaStatusProbe(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public boolean supports(Cluster cluster) {
        return cluster.kind() == ClusterKind.KAFKA;
    }

    /**
     * Returns the status of the old and the new brokers, which form either one cluster or two. If only one of two
     * clusters responds, nothing is known about the other one's brokers.
     *
     * @throws UnreachableKafkaException if no cluster responds
     */
    @Override
    public List<ObservedNode> observeNodes(Cluster cluster) {
        if (ExistingTarget.isTenant(cluster)) {
            LiveBrokers brokers = connections.getCluster(cluster).readLiveBrokers();
            return cluster.datacenters().stream()
                    .flatMap(datacenter -> describeExisting(
                            cluster, datacenter, !brokers.brokers().isEmpty()))
                    .toList();
        }
        boolean isSharedCluster = cluster.target()
                .map(MigrationTarget::strategy)
                .map(SharedClusterPlanBuilder.STRATEGY::equals)
                .orElse(true);
        if (isSharedCluster) {
            BrokerDiagnosis diagnosis =
                    new BrokerDiagnosis(connections.getCluster(cluster).readState());
            return diagnoseNodes(cluster, Optional.of(diagnosis), diagnosis);
        }
        MigrationNodes migrationNodes = MigrationNodes.of(cluster);
        List<String> failures = new ArrayList<>();
        Optional<BrokerDiagnosis> source = tryDiagnose(cluster, migrationNodes.source(), failures);
        Optional<BrokerDiagnosis> destination = tryDiagnose(cluster, migrationNodes.destination(), failures);
        BrokerDiagnosis fallback = source.or(() -> destination)
                .orElseThrow(() -> new UnreachableKafkaException(
                        "No broker of " + cluster.name() + " answers: " + String.join("; ", failures)));
        List<ObservedNode> nodes = diagnoseNodes(cluster, source, destination.orElse(fallback));
        return migrationNodes.existingTarget().isEmpty()
                ? nodes
                : Stream.concat(
                                nodes.stream().filter(node -> !ExistingTarget.isAt(cluster, node.datacenter())),
                                describeExisting(cluster, migrationNodes.destination(), destination.isPresent()))
                        .toList();
    }

    /** The nodes of an existing cluster only show whether it answers, because others add and replace its brokers. */
    private static Stream<ObservedNode> describeExisting(Cluster cluster, Datacenter datacenter, boolean isAnswering) {
        return datacenter.nodes(cluster.name()).stream()
                .map(node -> new ObservedNode(
                        node.name(),
                        node.address().orElse(""),
                        datacenter.name(),
                        node.rack(),
                        isAnswering ? NodeLifecycle.RUNNING : NodeLifecycle.UNREACHABLE,
                        Optional.empty(),
                        isAnswering,
                        isAnswering ? "" : "The existing cluster does not answer"));
    }

    /**
     * Reads the Kafka cluster in the given datacenter; if it is unreachable, adds the error to {@code failures} and
     * returns empty. When data is migrated to a separate cluster, the new cluster may not exist yet, or the old one may
     * already be deleted.
     */
    private Optional<BrokerDiagnosis> tryDiagnose(Cluster cluster, Datacenter datacenter, List<String> failures) {
        try {
            return Optional.of(new BrokerDiagnosis(
                    connections.getTopicAdminForSide(cluster, datacenter.name()).readState()));
        } catch (UnreachableKafkaException e) {
            LOG.debugf("%s of %s: %s", datacenter.name(), cluster.name(), e.getMessage());
            failures.add(datacenter.name() + ": " + e.getMessage());
            return Optional.empty();
        }
    }

    private static List<ObservedNode> diagnoseNodes(
            Cluster cluster, Optional<BrokerDiagnosis> sourceDiagnosis, BrokerDiagnosis targetDiagnosis) {
        List<ObservedNode> nodes = new ArrayList<>();
        for (Datacenter datacenter : cluster.datacenters()) {
            datacenter
                    .nodes(cluster.name())
                    .forEach(node -> nodes.add(sourceDiagnosis
                            .map(diagnosis ->
                                    diagnosis.diagnoseNode(node, datacenter.name(), BrokerDiagnosis.NodeRole.PRESENT))
                            .orElseGet(() -> BrokerDiagnosis.describeUnknown(node, datacenter.name()))));
        }
        cluster.target().stream()
                .flatMap(target -> target.datacenters().stream())
                .map(TargetDatacenter::datacenter)
                .forEach(datacenter -> datacenter
                        .nodes(cluster.name())
                        .forEach(node -> nodes.add(targetDiagnosis.diagnoseNode(
                                node, datacenter.name(), BrokerDiagnosis.NodeRole.TO_COME))));
        return nodes;
    }
}
