package io.convoy.engine.kafka.brokers;

import io.convoy.common.base.Deletable;
import io.convoy.common.base.HostResolver;
import io.convoy.common.base.RunId;
import io.convoy.engine.kafka.config.VersionChange;
import io.convoy.engine.kafka.connection.KafkaConnector;
import io.convoy.engine.kafka.connection.LiveCluster;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.LiveBrokers;
import io.convoy.engine.kafka.partitions.LeftoverCordons;
import io.convoy.engine.kafka.partitions.MovePartitionsHandler;
import io.convoy.engine.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.provision.NodeIdentity;
import io.convoy.migration.provision.NodeMembershipCheck;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionerSelector;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Prevents a {@code RetireNodes} step from deleting a broker that still has a replica, or a controller that is still a
 * quorum voter. If new replicas land on a drained broker, for example because a topic is created, they are moved away
 * again. The checks run in every poll of the step.
 *
 * <p>Each node is identified by {@link BrokerIdentifier}. The other checks are skipped if the whole cluster is deleted, because its data has then been consumed or copied to another
 * cluster. The cluster is assumed to outlive the nodes if the plan has broker ids for them ({@code number}), if the
 * strategy adds new brokers to the existing cluster, or if the run has reassigned partitions.
 */
@Singleton
public final class BrokerMembership implements NodeMembershipCheck {

    private static final Duration BLOCKED_POLL_DELAY = Duration.ofSeconds(10);
    private static final Duration POLL_DELAY_PER_BROKER = Duration.ofMillis(125);

    private final KafkaConnector connections;
    private final BrokerIdentifier identifier;
    private final Predicate<RunId> hasMovedPartitions;
    private final LateReplicaMover lateReplicaMover;
    private final RetiringVoterRemover voterRemover;
    private final DrainedBrokerStopper brokerStopper;

    @Inject
    public BrokerMembership(
            KafkaConnector connections,
            MovePartitionsHandler moveHandler,
            ProvisionerSelector provisioners,
            HostResolver resolver) {
        this(
                connections,
                new LateReplicaMover(moveHandler::moveLatePartitions),
                moveHandler::hasMoved,
                provisioners,
                resolver);
    }

    BrokerMembership(
            KafkaConnector connections,
            LateReplicaMover lateReplicaMover,
            Predicate<RunId> hasMovedPartitions,
            ProvisionerSelector provisioners,
            HostResolver resolver) {
        this.connections = connections;
        this.identifier = new BrokerIdentifier(connections, resolver);
        this.hasMovedPartitions = hasMovedPartitions;
        this.lateReplicaMover = lateReplicaMover;
        this.voterRemover = new RetiringVoterRemover(provisioners);
        this.brokerStopper = new DrainedBrokerStopper(provisioners);
    }

    @Override
    public boolean supportsSoftware(String software) {
        return software.equals(SharedClusterPlanBuilder.SOFTWARE);
    }

    @Override
    public NodeIdentity identifyNode(StepContext context, RetireNodes step, PlannedNode node, String address) {
        return isWholeClusterRetired(context, step)
                ? identifier.identifyInLeavingCluster(context.cluster(), step.datacenter(), address)
                : identifier.identifyInSharedCluster(context.cluster(), node, address);
    }

    @Override
    public boolean needsPeersToAnswer(StepContext context, RetireNodes step) {
        return step.nodes().size() > 1 && isWholeClusterRetired(context, step);
    }

    /** Lists the brokers that are down although they have replicas, in the cluster that stays. */
    @Override
    public List<String> listDownMembers(StepContext context, RetireNodes step) {
        Set<Integer> plannedIds =
                step.nodes().stream().flatMap(node -> node.number().stream()).collect(Collectors.toSet());
        Function<LiveCluster, List<String>> reader =
                cluster -> listDownBrokers(readLiveBrokers(cluster), countReplicas(cluster)).stream()
                        .filter(broker -> !plannedIds.contains(broker.value()))
                        .map(broker -> "broker " + broker)
                        .toList();
        return isWholeClusterRetired(context, step)
                ? connections.withTemporaryConnection(
                        BrokerIdentifier.connectToOtherSide(context.cluster(), step.datacenter()), reader)
                : reader.apply(connections.getCluster(context.cluster()));
    }

    /**
     * Returns what still prevents the deletion of the nodes; empty if they hold no replicas.
     *
     * <p>This method also changes the cluster. It unregisters each of these nodes that is a stopped, empty broker. If
     * replicas remain, it starts or continues moving them off the step's brokers.
     */
    @Override
    public Optional<Outcome> findDeletionObstacle(StepContext context, RetireNodes step, List<PlannedNode> nodes) {
        if (isWholeClusterRetired(context, step)) {
            // These brokers still hold their topics, so only a guard can show that they are not needed.
            context.proof().require(new Deletable.Topics(step.datacenter()));
            return Optional.empty();
        }
        LiveCluster liveCluster = connections.getCluster(context.cluster());
        LiveBrokers liveBrokers = readLiveBrokers(liveCluster);
        LeftoverCordons.removeFrom(liveCluster, liveBrokers, context.notes());
        Map<BrokerId, Long> replicas = countReplicas(liveCluster);
        Optional<String> unidentifiedNode = describeUnidentifiedNode(nodes, liveBrokers, replicas);
        if (unidentifiedNode.isPresent()) {
            return Optional.of(
                    new Outcome.Blocked(RunCode.MACHINE_UNIDENTIFIED, unidentifiedNode.get(), BLOCKED_POLL_DELAY));
        }
        Set<Integer> leavingIds = collectBrokerIds(step.nodes(), liveBrokers);
        Set<Integer> requestedIds = collectBrokerIds(nodes, liveBrokers);
        DrainedBrokerStopper.findStoppedAndEmpty(requestedIds, liveBrokers, replicas.keySet())
                .forEach(liveCluster::unregisterBroker);
        return requestedIds.stream().anyMatch(id -> replicas.containsKey(new BrokerId(id)))
                ? Optional.of(lateReplicaMover.drainBrokers(leavingIds, liveBrokers, replicas.keySet(), context))
                : Optional.empty();
    }

    /**
     * Takes the nodes out of service while keeping their disks. It removes them from the KRaft quorum's voters one at a
     * time, and then stops those that still run as brokers. Returns empty once none votes or runs as a broker.
     */
    @Override
    public Optional<Outcome> withdrawNodes(StepContext context, RetireNodes step, List<PlannedNode> nodes) {
        if (isWholeClusterRetired(context, step)) {
            return Optional.empty();
        }
        LiveCluster liveCluster = connections.getCluster(context.cluster());
        LiveBrokers liveBrokers = readLiveBrokers(liveCluster);
        List<NodeOrder> runningNodes = nodes.stream()
                .filter(node -> !Collections.disjoint(collectBrokerIds(List.of(node), liveBrokers), liveBrokers.ids()))
                .map(node -> NodeOrder.of(context.cluster(), step, node))
                .toList();
        Optional<Outcome> pending = voterRemover
                .removeNextVoter(collectBrokerIds(nodes, liveBrokers), liveCluster, step, context)
                .or(() -> brokerStopper.stopBrokers(context.cluster(), runningNodes))
                .map(outcome -> extendPollDelay(outcome, liveBrokers.brokers().size()));
        if (pending.isEmpty() && !VersionChange.of(context.cluster()).isTargetBefore(4, 4)) {
            // Kafka checks every feature upgrade against all registered controllers.
            collectBrokerIds(nodes, liveBrokers).forEach(liveCluster::unregisterController);
        }
        return pending;
    }

    /** Only the nodes of a shared cluster have ids. A start for a forgotten client registers such a broker again, which this undoes. */
    @Override
    public Optional<String> findUseOfKeptNode(Cluster cluster, PlannedNode node) {
        return node.number().map(BrokerId::new).flatMap(broker -> {
            LiveCluster liveCluster = connections.getCluster(cluster);
            if (readLiveBrokers(liveCluster).findBroker(broker.value()).isPresent()) {
                return Optional.of("broker " + broker + " is running");
            }
            if (countReplicas(liveCluster).containsKey(broker)) {
                return Optional.of("broker " + broker
                        + " has replicas again, so do not delete it. Start it, and reassign them first");
            }
            if (liveCluster
                    .readQuorum()
                    .filter(quorum -> quorum.voterIds().contains(broker.value()))
                    .isPresent()) {
                return Optional.of("controller " + broker + " votes again. Remove it from the quorum first");
            }
            liveCluster.unregisterBroker(broker);
            liveCluster.unregisterController(broker.value());
            return Optional.empty();
        });
    }

    /**
     * Raises the delay before the step's next poll to a minimum that grows with the number of brokers. Each poll reads
     * every partition, and polling may go on for an hour while an operator stops the brokers.
     */
    static Outcome extendPollDelay(Outcome outcome, int brokerCount) {
        Duration minDelay = POLL_DELAY_PER_BROKER.multipliedBy(brokerCount);
        if (outcome instanceof Outcome.NeedsOperator needsOperator
                && needsOperator.checkAgainAfter().compareTo(minDelay) < 0) {
            return needsOperator.withDelay(minDelay);
        }
        return outcome instanceof Outcome.Waiting waiting
                        && waiting.checkAgainAfter().compareTo(minDelay) < 0
                ? waiting.withDelay(minDelay)
                : outcome;
    }

    private static LiveBrokers readLiveBrokers(LiveCluster cluster) {
        LiveBrokers liveBrokers = cluster.readLiveBrokers();
        if (liveBrokers.brokers().isEmpty()) {
            throw new UnreachableKafkaException("The cluster reports no brokers, not even the one that answered");
        }
        return liveBrokers;
    }

    /** Counts each broker's replicas. If the cluster lists none at all, the brokers' disks must confirm that. */
    private static Map<BrokerId, Long> countReplicas(LiveCluster cluster) {
        Map<BrokerId, Long> replicas = cluster.countReplicasByBroker();
        if (replicas.isEmpty() && cluster.readState().disks().stream().anyMatch(disk -> disk.held() > 0)) {
            throw new UnreachableKafkaException("The cluster lists no partitions, but its brokers store some");
        }
        return replicas;
    }

    private boolean isWholeClusterRetired(StepContext context, RetireNodes step) {
        return !clusterSurvives(context.cluster(), step) && !hasMovedPartitions.test(context.run());
    }

    private static boolean clusterSurvives(Cluster cluster, RetireNodes step) {
        return step.nodes().stream().anyMatch(node -> node.number().isPresent())
                || cluster.target()
                        .map(MigrationTarget::strategy)
                        .equals(Optional.of(SharedClusterPlanBuilder.STRATEGY));
    }

    /**
     * Returns a message that blocks the deletion if one of the nodes cannot be matched to a broker id while a broker
     * with replicas is down, because the node may be that broker. Returns empty otherwise.
     */
    private Optional<String> describeUnidentifiedNode(
            List<PlannedNode> nodes, LiveBrokers liveBrokers, Map<BrokerId, Long> replicas) {
        List<BrokerId> downBrokers = listDownBrokers(liveBrokers, replicas);
        return nodes.stream()
                .filter(node -> !downBrokers.isEmpty()
                        && findBrokerId(node, liveBrokers).isEmpty())
                .findFirst()
                .map(node -> "Node " + node.name() + " is down, and so are brokers " + downBrokers
                        + ", which have replicas. It is not deleted as long as it may be one of them: start it again");
    }

    private static List<BrokerId> listDownBrokers(LiveBrokers liveBrokers, Map<BrokerId, Long> replicas) {
        return replicas.keySet().stream()
                .filter(broker -> liveBrokers.findBroker(broker.value()).isEmpty())
                .sorted()
                .toList();
    }

    private Set<Integer> collectBrokerIds(List<PlannedNode> nodes, LiveBrokers liveBrokers) {
        return nodes.stream()
                .flatMap(node -> findBrokerId(node, liveBrokers).stream())
                .collect(Collectors.toSet());
    }

    /** Returns the node's id in the plan or, for a node that was down during planning, the id at its address. */
    private Optional<Integer> findBrokerId(PlannedNode node, LiveBrokers liveBrokers) {
        return node.number().or(() -> node.address().stream()
                .flatMap(address -> identifier.findBrokersAt(address, liveBrokers).stream())
                .map(broker -> broker.id().value())
                .findFirst());
    }
}
