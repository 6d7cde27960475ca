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
 * The inputs for planning a migration in which new brokers join a cluster, take over its partitions, and the old
 * brokers leave.
 *
 * @param observed the state of the running cluster; empty if it could not be read
 * @param quorum the controller quorum; empty if the cluster uses ZooKeeper or could not be read
 * @param zookeeper the old and the new ZooKeeper servers; empty if the cluster uses KRaft or could not be read
 * @param sourceConfiguration the configuration of an old broker
 * @param traffic the known client traffic
 * @param registeredIds the known ids of all registered brokers, including those that are down
 * @param accessFailure the reason why the cluster could not be read, if an operator has to fix it
 * @param roundTrip the round-trip time between old and new brokers, if it could be measured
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

    /** Creates a migration for a cluster that could not be read, from the inventory alone. */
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

    /** Creates a migration from the cluster's state, with only as much detail as the plan's facts need. */
    public static SharedClusterMigration observed(MovingNodes nodes, KafkaView view, Optional<Quorum> quorum) {
        return new SharedClusterMigration(
                nodes,
                Optional.of(view),
                quorum,
                quorum.isPresent() ? Optional.empty() : MetadataLook.at(nodes.cluster()),
                BrokerFile.UNSEEN,
                Traffic.UNKNOWN);
    }

    /** Returns a copy with the details that the plan's steps need. This reads the write rate of every partition. */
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

    /** Returns the live old brokers, with the ids that the cluster reports. */
    List<PlannedBroker> sources() {
        List<PlannedBroker> brokers = new ArrayList<>();
        for (PlannedNode node : nodes.sources()) {
            at(node).ifPresent(live -> brokers.add(new PlannedBroker(live.id().value(), node.name(), live.rack())));
        }
        return brokers;
    }

    /** Returns the new brokers, in the inventory's order. */
    List<PlannedBroker> destinations() {
        return numbered().stream()
                .map(node -> new PlannedBroker(
                        node.number().orElseThrow(),
                        node.name(),
                        Optional.of(node.rack()).filter(rack -> hasRacks())))
                .toList();
    }

    /** Returns whether the new brokers get a {@code broker.rack}. Kafka requires racks on all brokers or on none. */
    boolean hasRacks() {
        return observed.isEmpty()
                || sources().isEmpty()
                || sources().stream().anyMatch(broker -> broker.rack().isPresent());
    }

    /** Returns the inventory's source nodes at whose address no broker is live. */
    List<PlannedNode> down() {
        return nodes.sources().stream().filter(node -> at(node).isEmpty()).toList();
    }

    /** Returns the new broker nodes with their ids, ready to be provisioned. */
    List<PlannedNode> numbered() {
        return new Numbering(this).brokers();
    }

    /** Returns the old nodes with their broker ids. A node that is down has no id. */
    List<PlannedNode> numberedSources() {
        return nodes.sources().stream()
                .map(node ->
                        at(node).map(live -> node.withNumber(live.id().value())).orElse(node))
                .toList();
    }

    List<Integer> sourceIds() {
        return sources().stream().map(PlannedBroker::id).toList();
    }

    List<Integer> destinationIds() {
        return destinations().stream().map(PlannedBroker::id).toList();
    }

    /** Returns the bytes per second that each broker may use for copies between source and destination. */
    Optional<Long> throttle() {
        return nodes.cluster().target().flatMap(target -> target.throttle()).map(ByteSize::bytes);
    }

    /** Returns the topic to which Convoy writes its own records to measure producer latency. */
    Optional<String> canaryTopic() {
        return nodes.cluster().target().flatMap(target -> target.canaryTopic());
    }

    /** Describes the live brokers that belong to neither the source nor the destination. */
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
