package io.convoy.kafka.sharedcluster;

import io.convoy.base.ByteSize;
import io.convoy.inventory.model.Cluster;
import io.convoy.kafka.client.LiveCluster;
import io.convoy.kafka.client.Quorum;
import io.convoy.kafka.client.RoundTrip;
import io.convoy.kafka.model.BrokerFile;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.model.KafkaView.LiveBroker;
import io.convoy.kafka.model.MovingNodes;
import io.convoy.kafka.model.Traffic;
import io.convoy.kafka.zookeeper.MetadataLook;
import io.convoy.kafka.zookeeper.MetadataServers;
import io.convoy.plan.model.PlannedBroker;
import io.convoy.plan.model.PlannedNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a plan is made for: brokers come into a cluster, take everything over, and the old ones go.
 *
 * @param observed the running cluster; empty where nobody could look at it
 * @param quorum its controllers; empty too where its metadata is in ZooKeeper
 * @param zookeeper where its metadata is and goes; empty where it has controllers of its own, and where nobody could look
 * @param inherited what the file of an old broker's configuration says
 * @param traffic how fast clients write to it, as far as that is known
 * @param registered numbers of all brokers that the cluster has ever registered and not forgotten, as far as they are known
 * @param shutOut why nobody could look at it, where that takes a person to change
 * @param roundTrip between old and new brokers, where it could be measured
 */
public record SharedClusterMigration(
        MovingNodes nodes,
        Optional<KafkaView> observed,
        Optional<Quorum> quorum,
        Optional<MetadataServers> zookeeper,
        BrokerFile inherited,
        Traffic traffic,
        Set<Integer> registered,
        Optional<String> shutOut,
        Optional<Duration> roundTrip) {

    public SharedClusterMigration {
        registered = Set.copyOf(registered);
    }

    public SharedClusterMigration(
            MovingNodes nodes,
            Optional<KafkaView> observed,
            Optional<Quorum> quorum,
            Optional<MetadataServers> zookeeper,
            BrokerFile inherited,
            Traffic traffic) {
        this(nodes, observed, quorum, zookeeper, inherited, traffic, Set.of(), Optional.empty(), Optional.empty());
    }

    /** A move of which nothing but the inventory is known. */
    public static SharedClusterMigration unobserved(Cluster cluster, Optional<String> shutOut) {
        return new SharedClusterMigration(
                MovingNodes.of(cluster),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                BrokerFile.UNSEEN,
                Traffic.UNKNOWN,
                Set.of(),
                shutOut,
                Optional.empty());
    }

    /** A move of a cluster that can be looked at, with as much as its facts need. */
    public static SharedClusterMigration observed(MovingNodes nodes, KafkaView view, Optional<Quorum> quorum) {
        return new SharedClusterMigration(
                nodes,
                Optional.of(view),
                quorum,
                quorum.isPresent() ? Optional.empty() : MetadataLook.at(nodes.cluster()),
                BrokerFile.UNSEEN,
                Traffic.UNKNOWN);
    }

    /** The same with what its steps need too; asks every partition how fast it grows. */
    public SharedClusterMigration surveyed(LiveCluster live, Instant now) {
        BrokerFile file = BrokerFile.ofFirst(
                live.brokerFiles(sourceIds().stream().map(BrokerId::new).toList()));
        Traffic measured = observed.map(view -> live.traffic(view, now)).orElse(Traffic.UNKNOWN);
        return new SharedClusterMigration(
                nodes,
                observed,
                quorum,
                zookeeper,
                file,
                measured,
                live.registered(),
                Optional.empty(),
                RoundTrip.between(nodes));
    }

    /** The old brokers, by the numbers that the cluster knows them by; those that are down are missing. */
    List<PlannedBroker> sources() {
        List<PlannedBroker> brokers = new ArrayList<>();
        for (PlannedNode node : nodes.sources()) {
            at(node).ifPresent(live -> brokers.add(new PlannedBroker(live.id().value(), node.name(), live.rack())));
        }
        return brokers;
    }

    /** The new brokers, in the inventory's order. */
    List<PlannedBroker> destinations() {
        return numbered().stream()
                .map(node -> new PlannedBroker(
                        node.number().orElseThrow(),
                        node.name(),
                        Optional.of(node.rack()).filter(rack -> hasRacks())))
                .toList();
    }

    /** Whether its brokers tell Kafka their racks: all have to, or none. */
    boolean hasRacks() {
        return observed.isEmpty()
                || sources().isEmpty()
                || sources().stream().anyMatch(broker -> broker.rack().isPresent());
    }

    /** Nodes of the source that the inventory names, and at whose addresses no broker is alive. */
    List<PlannedNode> down() {
        return nodes.sources().stream().filter(node -> at(node).isEmpty()).toList();
    }

    /** The new nodes with their numbers, as they are to be provisioned. */
    List<PlannedNode> numbered() {
        return new Numbering(this).brokers();
    }

    /** The old nodes with the numbers by which the cluster knows them; one that is down has none. */
    List<PlannedNode> numberedSources() {
        return nodes.sources().stream()
                .map(node ->
                        at(node).map(live -> node.numbered(live.id().value())).orElse(node))
                .toList();
    }

    List<Integer> sourceIds() {
        return sources().stream().map(PlannedBroker::id).toList();
    }

    List<Integer> destinationIds() {
        return destinations().stream().map(PlannedBroker::id).toList();
    }

    /** Bytes a second that each broker may spend on copies over the link. */
    Optional<Long> throttle() {
        return nodes.cluster().target().flatMap(target -> target.throttle()).map(ByteSize::bytes);
    }

    /** Where Convoy writes records of its own to feel what producers feel. */
    Optional<String> canaryTopic() {
        return nodes.cluster().target().flatMap(target -> target.canaryTopic());
    }

    /** Live brokers that are neither source nor destination. */
    List<String> strangers() {
        Set<String> known = Stream.concat(nodes.sources().stream(), nodes.target().stream())
                .flatMap(node -> node.address().stream())
                .collect(Collectors.toSet());
        return observed.map(KafkaView::brokers).orElse(List.of()).stream()
                .filter(broker -> !known.contains(broker.host()))
                .map(broker -> broker.id() + " at " + broker.host())
                .toList();
    }

    Optional<LiveBroker> at(PlannedNode node) {
        return observed.flatMap(view -> node.address().flatMap(view::brokerAt));
    }
}
