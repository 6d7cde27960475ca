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
import io.convoy.kafka.sharedcluster.SharedClusterPlan;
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
 * Prevents the retirement of a broker that has a replica, or of a controller that is a voter. Replicas that arrived on
 * such brokers after they were drained, for example during the cutover, are moved away as often as needed.
 *
 * <p>If the cluster survives the migration, the plan has broker ids for its nodes. Plans of earlier releases do not,
 * and are recognised by having moved partitions. A cluster that is retired as a whole has no ids in the plan and is not
 * checked, because all its data was consumed or copied before.
 */
@Singleton
public final class BrokerMembership implements NodeMembershipCheck {

    private static final Duration LOOK_LATER = Duration.ofSeconds(10);
    private static final Duration REST_PER_BROKER = Duration.ofMillis(125);

    private final KafkaConnections links;
    private final MovePartitionsHandler mover;
    private final LateReplicas late;
    private final LateVotes votes;
    private final EmptyBrokers empty;

    public BrokerMembership(KafkaConnections links, MovePartitionsHandler mover, ProvisionerSelector provisioners) {
        this.links = links;
        this.mover = mover;
        this.late = new LateReplicas(mover);
        this.votes = new LateVotes(provisioners);
        this.empty = new EmptyBrokers(provisioners);
    }

    @Override
    public boolean supportsSoftware(String software) {
        return software.equals(SharedClusterPlan.SOFTWARE);
    }

    @Override
    public Optional<Outcome> findDeletionObstacle(StepContext context, RetireNodes step, List<PlannedNode> nodes) {
        if (isGivenUp(context, step)) {
            return Optional.empty();
        }
        LiveCluster live = links.to(context.cluster());
        LiveBrokers alive = live.brokers();
        Map<BrokerId, Long> replicas = live.replicas();
        Optional<String> unknown = unknown(nodes, alive, replicas);
        if (unknown.isPresent()) {
            return Optional.of(new Outcome.Blocked(unknown.get(), LOOK_LATER));
        }
        Set<Integer> leaving = ids(step.nodes(), alive);
        Set<Integer> asked = ids(nodes, alive);
        EmptyBrokers.stopped(asked, alive, replicas.keySet()).forEach(live::unregister);
        return asked.stream().anyMatch(id -> replicas.containsKey(new BrokerId(id)))
                ? Optional.of(late.moveFrom(leaving, alive, replicas.keySet(), context))
                : Optional.empty();
    }

    @Override
    public Optional<Outcome> withdrawal(StepContext context, RetireNodes step, List<PlannedNode> nodes) {
        if (isGivenUp(context, step)) {
            return Optional.empty();
        }
        LiveCluster live = links.to(context.cluster());
        LiveBrokers alive = live.brokers();
        List<NodeOrder> up = nodes.stream()
                .filter(node -> !Collections.disjoint(ids(List.of(node), alive), alive.ids()))
                .map(node -> NodeOrder.of(context.cluster(), step, node))
                .toList();
        return votes.of(ids(nodes, alive), live, step, context)
                .or(() -> empty.stop(context.cluster(), up))
                .map(outcome -> paced(outcome, alive.brokers().size()));
    }

    /**
     * Lengthens the delay before the next poll in proportion to the cluster's size. Each poll reads every partition,
     * and an operator may need an hour to stop the brokers.
     */
    static Outcome paced(Outcome outcome, int brokers) {
        Duration rest = REST_PER_BROKER.multipliedBy(brokers);
        if (outcome instanceof Outcome.NeedsOperator needs
                && needs.checkAgainAfter().compareTo(rest) < 0) {
            return new Outcome.NeedsOperator(needs.progress(), needs.request(), rest);
        }
        return outcome instanceof Outcome.Waiting waiting
                        && waiting.checkAgainAfter().compareTo(rest) < 0
                ? new Outcome.Waiting(waiting.progress(), rest)
                : outcome;
    }

    private boolean isGivenUp(StepContext context, RetireNodes step) {
        return !goesOn(context.cluster(), step) && !mover.hasMoved(context.run());
    }

    private static boolean goesOn(Cluster cluster, RetireNodes step) {
        return step.nodes().stream().anyMatch(node -> node.number().isPresent())
                || cluster.target().map(MigrationTarget::strategy).equals(Optional.of(SharedClusterPlan.STRATEGY));
    }

    /**
     * Explains why a node may still hold replicas: it is down and the plan has no broker id for it, while brokers with
     * replicas are down too. Returns empty if there is no such node.
     */
    static Optional<String> unknown(List<PlannedNode> nodes, LiveBrokers alive, Map<BrokerId, Long> replicas) {
        List<BrokerId> down = replicas.keySet().stream()
                .filter(broker -> alive.broker(broker.value()).isEmpty())
                .sorted()
                .toList();
        return nodes.stream()
                .filter(node -> !down.isEmpty() && id(node, alive).isEmpty())
                .findFirst()
                .map(node -> "Node " + node.name() + " is down, and so are brokers " + down
                        + ", which have replicas. It is not deleted as long as it may be one of them: start it again");
    }

    /**
     * Returns the nodes' broker ids from the plan, together with the ids now running at their addresses. A node that
     * was recreated may have a different id.
     */
    static Set<Integer> ids(List<PlannedNode> nodes, LiveBrokers alive) {
        return nodes.stream()
                .flatMap(node -> Stream.concat(node.number().stream(), running(node, alive).stream()))
                .collect(Collectors.toSet());
    }

    private static Optional<Integer> id(PlannedNode node, LiveBrokers alive) {
        return node.number().or(() -> running(node, alive));
    }

    private static Optional<Integer> running(PlannedNode node, LiveBrokers alive) {
        return alive.brokers().stream()
                .filter(broker -> node.address().equals(Optional.of(broker.host())))
                .map(broker -> broker.id().value())
                .findFirst();
    }
}
