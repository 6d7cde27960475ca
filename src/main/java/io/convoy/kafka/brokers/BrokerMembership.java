package io.convoy.kafka.brokers;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.client.LiveCluster;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.LiveBrokers;
import io.convoy.kafka.partitions.MovePartitionsHandler;
import io.convoy.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import io.convoy.plan.model.PlannedNode;
import io.convoy.provision.NodeMembershipCheck;
import io.convoy.provision.NodeOrder;
import io.convoy.provision.ProvisionerSelector;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prevents a {@code RetireNodes} step from deleting a broker that still has a replica, or a controller that is still a
 * quorum voter. If new replicas land on a drained broker, for example because a topic is created, they are moved away
 * again. The checks run in every poll of the step.
 *
 * <p>They are skipped if the whole cluster is deleted, because its data has then been consumed or copied to another
 * cluster. The cluster is assumed to outlive the nodes if the plan has broker ids for them ({@code number}), if the
 * strategy adds new brokers to the existing cluster, or if the run has reassigned partitions.
 */
@Singleton
public final class BrokerMembership implements NodeMembershipCheck {

    private static final Duration BLOCKED_POLL_DELAY = Duration.ofSeconds(10);
    private static final Duration POLL_DELAY_PER_BROKER = Duration.ofMillis(125);

    private final KafkaConnections connections;
    private final MovePartitionsHandler moveHandler;
    private final LateReplicaMover lateReplicaMover;
    private final RetiringVoterRemover voterRemover;
    private final DrainedBrokerStopper brokerStopper;

    public BrokerMembership(
            KafkaConnections connections, MovePartitionsHandler moveHandler, ProvisionerSelector provisioners) {
        this.connections = connections;
        this.moveHandler = moveHandler;
        this.lateReplicaMover = new LateReplicaMover(moveHandler);
        this.voterRemover = new RetiringVoterRemover(provisioners);
        this.brokerStopper = new DrainedBrokerStopper(provisioners);
    }

    @Override
    public boolean supportsSoftware(String software) {
        return software.equals(SharedClusterPlanBuilder.SOFTWARE);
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
            return Optional.empty();
        }
        LiveCluster liveCluster = connections.getCluster(context.cluster());
        LiveBrokers liveBrokers = liveCluster.readLiveBrokers();
        Map<BrokerId, Long> replicas = liveCluster.countReplicasByBroker();
        Optional<String> unidentifiedNode = describeUnidentifiedNode(nodes, liveBrokers, replicas);
        if (unidentifiedNode.isPresent()) {
            return Optional.of(new Outcome.Blocked(unidentifiedNode.get(), BLOCKED_POLL_DELAY));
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
        LiveBrokers liveBrokers = liveCluster.readLiveBrokers();
        List<NodeOrder> runningNodes = nodes.stream()
                .filter(node -> !Collections.disjoint(collectBrokerIds(List.of(node), liveBrokers), liveBrokers.ids()))
                .map(node -> NodeOrder.of(context.cluster(), step, node))
                .toList();
        return voterRemover
                .removeNextVoter(collectBrokerIds(nodes, liveBrokers), liveCluster, step, context)
                .or(() -> brokerStopper.stopBrokers(context.cluster(), runningNodes))
                .map(outcome -> extendPollDelay(outcome, liveBrokers.brokers().size()));
    }

    /**
     * Raises the delay before the step's next poll to a minimum that grows with the number of brokers. Each poll reads
     * every partition, and polling may go on for an hour while an operator stops the brokers.
     */
    static Outcome extendPollDelay(Outcome outcome, int brokerCount) {
        Duration minDelay = POLL_DELAY_PER_BROKER.multipliedBy(brokerCount);
        if (outcome instanceof Outcome.NeedsOperator needsOperator
                && needsOperator.checkAgainAfter().compareTo(minDelay) < 0) {
            return new Outcome.NeedsOperator(needsOperator.progress(), needsOperator.request(), minDelay);
        }
        return outcome instanceof Outcome.Waiting waiting
                        && waiting.checkAgainAfter().compareTo(minDelay) < 0
                ? new Outcome.Waiting(waiting.progress(), minDelay)
                : outcome;
    }

    private boolean isWholeClusterRetired(StepContext context, RetireNodes step) {
        return !clusterSurvives(context.cluster(), step) && !moveHandler.hasMoved(context.run());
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
    static Optional<String> describeUnidentifiedNode(
            List<PlannedNode> nodes, LiveBrokers liveBrokers, Map<BrokerId, Long> replicas) {
        List<BrokerId> downBrokers = replicas.keySet().stream()
                .filter(broker -> liveBrokers.findBroker(broker.value()).isEmpty())
                .sorted()
                .toList();
        return nodes.stream()
                .filter(node -> !downBrokers.isEmpty()
                        && findBrokerId(node, liveBrokers).isEmpty())
                .findFirst()
                .map(node -> "Node " + node.name() + " is down, and so are brokers " + downBrokers
                        + ", which have replicas. It is not deleted as long as it may be one of them: start it again");
    }

    /**
     * Returns the nodes' broker ids from the plan, together with the ids now running at their addresses. A node that
     * was recreated may have a different id.
     */
    static Set<Integer> collectBrokerIds(List<PlannedNode> nodes, LiveBrokers liveBrokers) {
        return nodes.stream()
                .flatMap(node -> Stream.concat(node.number().stream(), findRunningBrokerId(node, liveBrokers).stream()))
                .collect(Collectors.toSet());
    }

    private static Optional<Integer> findBrokerId(PlannedNode node, LiveBrokers liveBrokers) {
        return node.number().or(() -> findRunningBrokerId(node, liveBrokers));
    }

    private static Optional<Integer> findRunningBrokerId(PlannedNode node, LiveBrokers liveBrokers) {
        return liveBrokers.brokers().stream()
                .filter(broker -> node.address().equals(Optional.of(broker.host())))
                .map(broker -> broker.id().value())
                .findFirst();
    }
}
