package io.convoy.engine.kafka.sharedcluster;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.LiveCluster;
import io.convoy.engine.kafka.connection.Quorum;
import io.convoy.engine.kafka.model.BrokerConfiguration;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.KafkaView.LiveBroker;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.model.Traffic;
import io.convoy.engine.kafka.zookeeper.EnsembleReader;
import io.convoy.engine.kafka.zookeeper.ZooKeeperMigration;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.migration.plan.model.PlannedBroker;
import io.convoy.migration.plan.model.PlannedNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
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
 * @param earlierIds the ids that the plan of an abandoned run gave to brokers and controllers, by address or else by name
 */
public record SharedClusterMigration(
        MigrationNodes nodes,
        Optional<KafkaView> observed,
        Optional<Quorum> quorum,
        Optional<ZooKeeperMigration> zookeeper,
        BrokerConfiguration sourceConfiguration,
        Traffic traffic,
        Set<Integer> registeredIds,
        Optional<String> accessFailure,
        Optional<Duration> roundTrip,
        Map<String, Integer> earlierIds) {

    public SharedClusterMigration {
        registeredIds = Set.copyOf(registeredIds);
        earlierIds = Map.copyOf(earlierIds);
    }

    public SharedClusterMigration(
            MigrationNodes nodes,
            Optional<KafkaView> observed,
            Optional<Quorum> quorum,
            Optional<ZooKeeperMigration> zookeeper,
            BrokerConfiguration sourceConfiguration,
            Traffic traffic) {
        this(
                nodes,
                observed,
                quorum,
                zookeeper,
                sourceConfiguration,
                traffic,
                Set.of(),
                Optional.empty(),
                Optional.empty(),
                Map.of());
    }

    /** Creates a migration for a cluster that could not be read, from the inventory alone. */
    public static SharedClusterMigration fromInventory(Cluster cluster, Optional<String> accessFailure) {
        return new SharedClusterMigration(
                MigrationNodes.of(cluster),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                BrokerConfiguration.UNKNOWN,
                Traffic.UNKNOWN,
                Set.of(),
                accessFailure,
                Optional.empty(),
                Map.of());
    }

    /**
     * Creates a migration from the cluster's state, without broker configuration and traffic. That is enough to check
     * whether an existing plan is outdated; building a plan also needs {@code withDetails}.
     */
    public static SharedClusterMigration fromSnapshot(MigrationNodes nodes, KafkaView view, Optional<Quorum> quorum) {
        return new SharedClusterMigration(
                nodes,
                Optional.of(view),
                quorum,
                quorum.isPresent() ? Optional.empty() : EnsembleReader.readMigration(nodes.cluster()),
                BrokerConfiguration.UNKNOWN,
                Traffic.UNKNOWN);
    }

    /**
     * Returns a copy that also has what is needed to build the plan's steps: an old broker's configuration, the
     * registered broker ids, the round-trip time and the traffic. This reads the write rate of every partition.
     */
    public SharedClusterMigration withDetails(KafkaConnections connections, Instant now) {
        LiveCluster liveCluster = connections.getCluster(nodes.cluster());
        BrokerConfiguration configuration = BrokerConfiguration.ofFirstBroker(liveCluster.readBrokerConfigs(
                sourceIds().stream().map(BrokerId::new).toList()));
        Traffic measuredTraffic =
                observed.map(view -> liveCluster.readTraffic(view, now)).orElse(Traffic.UNKNOWN);
        return new SharedClusterMigration(
                nodes,
                observed,
                quorum,
                zookeeper,
                configuration,
                measuredTraffic,
                liveCluster.readRegisteredBrokerIds(),
                Optional.empty(),
                connections.estimateRoundTrip(nodes),
                earlierIds);
    }

    SharedClusterMigration afterAbandonedRun(KafkaView view, Map<String, Integer> ids) {
        return new SharedClusterMigration(
                nodes,
                Optional.of(view),
                quorum,
                zookeeper,
                sourceConfiguration,
                traffic,
                registeredIds,
                accessFailure,
                roundTrip,
                ids);
    }

    Optional<Integer> findEarlierId(PlannedNode node) {
        return node.address().map(earlierIds::get);
    }

    /** Returns the id of an old broker that is down and empty, as after the retirement of an abandoned run. */
    private Optional<Integer> findRetiredId(PlannedNode node) {
        return findEarlierId(node).filter(id -> findBrokerOn(node).isEmpty() && !isInUse(id));
    }

    /** Returns the brokers to unregister: the old ones, and those that an abandoned run has stopped or replaced. */
    List<PlannedBroker> leavingBrokers() {
        Map<String, Integer> gone = new TreeMap<>(earlierIds);
        // A listed node keeps its earlier id, unless a running broker shows which id it has now.
        Stream.of(nodes.sourceNodes(), nodes.sourceControllers(), nodes.targetNodes(), nodes.targetControllers())
                .flatMap(List::stream)
                .filter(node -> findBrokerOn(node).isEmpty())
                .forEach(node -> node.address().ifPresent(gone::remove));
        nodes.sourceNodes().forEach(node -> findRetiredId(node).ifPresent(id -> gone.put(node.name(), id)));
        return Stream.concat(
                        sourceBrokers().stream(),
                        gone.entrySet().stream()
                                .filter(broker -> !isInUse(broker.getValue()))
                                .map(broker -> new PlannedBroker(broker.getValue(), broker.getKey(), Optional.empty())))
                .toList();
    }

    /** Returns whether the broker runs or has replicas. */
    boolean isInUse(int id) {
        return observed.filter(view -> view.findBroker(id).isPresent() || view.countReplicasOn(new BrokerId(id)) > 0)
                .isPresent();
    }

    /** Returns the live old brokers, with the ids that the cluster reports. */
    List<PlannedBroker> sourceBrokers() {
        List<PlannedBroker> brokers = new ArrayList<>();
        for (PlannedNode node : nodes.sourceNodes()) {
            findBrokerOn(node)
                    .ifPresent(liveBroker ->
                            brokers.add(new PlannedBroker(liveBroker.id().value(), node.name(), liveBroker.rack())));
        }
        return brokers;
    }

    /** Returns the new brokers, in the inventory's order. */
    List<PlannedBroker> destinationBrokers() {
        return numberedTargets().stream()
                .map(node -> new PlannedBroker(
                        node.number().orElseThrow(),
                        node.name(),
                        Optional.of(node.rack()).filter(rack -> hasRacks())))
                .toList();
    }

    /** Returns whether the new brokers get a {@code broker.rack}. Kafka requires racks on all brokers or on none. */
    boolean hasRacks() {
        return observed.isEmpty()
                || sourceBrokers().isEmpty()
                || sourceBrokers().stream().anyMatch(broker -> broker.rack().isPresent());
    }

    /** Returns the inventory's source nodes at whose address no broker is live, except for retired ones. */
    List<PlannedNode> downSourceNodes() {
        return nodes.sourceNodes().stream()
                .filter(node ->
                        findBrokerOn(node).isEmpty() && findRetiredId(node).isEmpty())
                .toList();
    }

    /** Returns the new broker nodes with their ids, ready to be provisioned. */
    List<PlannedNode> numberedTargets() {
        return new NodeIdAssignment(this).brokers();
    }

    /** Returns the old nodes with their broker ids. A node that is down has no id, unless it is retired. */
    List<PlannedNode> numberedSources() {
        return nodes.sourceNodes().stream()
                .map(node -> findBrokerOn(node)
                        .map(liveBroker -> liveBroker.id().value())
                        .or(() -> findRetiredId(node))
                        .map(node::withNumber)
                        .orElse(node))
                .toList();
    }

    List<Integer> sourceIds() {
        return sourceBrokers().stream().map(PlannedBroker::id).toList();
    }

    List<Integer> destinationIds() {
        return destinationBrokers().stream().map(PlannedBroker::id).toList();
    }

    /** Returns the bytes per second that each broker may use for copies between source and destination. */
    Optional<Long> throttle() {
        return nodes.cluster().target().flatMap(target -> target.throttle()).map(ByteSize::bytes);
    }

    /** Returns the topic to which Convoy writes its own records to measure producer latency. */
    Optional<String> canaryTopic() {
        return nodes.cluster().target().flatMap(target -> target.canaryTopic());
    }

    Optional<MigrationTarget.Webhook> cutoverWebhook() {
        return nodes.cluster().target().flatMap(MigrationTarget::cutover).flatMap(MigrationTarget.Cutover::webhook);
    }

    /** Describes the live brokers that belong to neither the source nor the destination. */
    List<String> describeUnknownBrokers() {
        Set<String> knownAddresses = Stream.concat(nodes.sourceNodes().stream(), nodes.targetNodes().stream())
                .flatMap(node -> node.address().stream())
                .collect(Collectors.toSet());
        return observed.map(KafkaView::brokers).orElse(List.of()).stream()
                .filter(broker -> !knownAddresses.contains(broker.inventoryAddress()))
                .map(broker -> broker.id() + " at " + broker.host())
                .toList();
    }

    Optional<LiveBroker> findBrokerOn(PlannedNode node) {
        return observed.flatMap(view -> node.address().flatMap(view::findBrokerAt));
    }
}
