package io.convoy.kafka.brokers;

import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.ClusterKind;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.client.UnreachableKafkaException;
import io.convoy.kafka.model.MovingNodes;
import io.convoy.kafka.sharedcluster.SharedClusterPlan;
import io.convoy.nodestatus.ObservedNode;
import io.convoy.nodestatus.StatusProbe;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Reports the status of every Kafka broker in a cluster's inventory entry, including target brokers that do not exist
 * yet.
 */
@Singleton
final class KafkaStatusProbe implements StatusProbe {

    private static final Logger LOG = Logger.getLogger(KafkaStatusProbe.class);

    private final KafkaConnections links;

    KafkaStatusProbe(KafkaConnections links) {
        this.links = links;
    }

    @Override
    public boolean supports(Cluster cluster) {
        return cluster.kind() == ClusterKind.KAFKA;
    }

    @Override
    public List<ObservedNode> observeNodes(Cluster cluster) {
        boolean isOneCluster = cluster.target()
                .map(MigrationTarget::strategy)
                .map(SharedClusterPlan.STRATEGY::equals)
                .orElse(true);
        if (isOneCluster) {
            BrokerDiagnosis diagnosis = new BrokerDiagnosis(links.to(cluster).look());
            return nodes(cluster, diagnosis, diagnosis);
        }
        MovingNodes moving = MovingNodes.of(cluster);
        List<String> unseen = new ArrayList<>();
        Optional<BrokerDiagnosis> source = seen(cluster, moving.source(), unseen);
        Optional<BrokerDiagnosis> destination = seen(cluster, moving.destination(), unseen);
        BrokerDiagnosis either = source.or(() -> destination)
                .orElseThrow(() -> new UnreachableKafkaException(
                        "No broker of " + cluster.name() + " answers: " + String.join("; ", unseen)));
        return nodes(cluster, source.orElse(either), destination.orElse(either));
    }

    /**
     * Reads the cluster in one datacenter, or records the failure and returns empty. In a two-cluster migration, one
     * side may not exist yet or may already be deleted.
     */
    private Optional<BrokerDiagnosis> seen(Cluster cluster, Datacenter side, List<String> unseen) {
        try {
            return Optional.of(
                    new BrokerDiagnosis(links.side(cluster, side.name()).look()));
        } catch (UnreachableKafkaException e) {
            LOG.debugf("%s of %s: %s", side.name(), cluster.name(), e.getMessage());
            unseen.add(side.name() + ": " + e.getMessage());
            return Optional.empty();
        }
    }

    private static List<ObservedNode> nodes(Cluster cluster, BrokerDiagnosis present, BrokerDiagnosis toCome) {
        List<ObservedNode> nodes = new ArrayList<>();
        for (Datacenter datacenter : cluster.datacenters()) {
            datacenter
                    .nodes(cluster.name())
                    .forEach(node -> nodes.add(present.of(node, datacenter.name(), BrokerDiagnosis.Standing.PRESENT)));
        }
        cluster.target().stream()
                .flatMap(target -> target.datacenters().stream())
                .map(TargetDatacenter::datacenter)
                .forEach(datacenter -> datacenter
                        .nodes(cluster.name())
                        .forEach(node ->
                                nodes.add(toCome.of(node, datacenter.name(), BrokerDiagnosis.Standing.TO_COME))));
        return nodes;
    }
}
