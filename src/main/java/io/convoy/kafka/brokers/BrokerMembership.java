package io.convoy.kafka.brokers;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Target;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.client.LiveCluster;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.LiveBrokers;
import io.convoy.kafka.partitions.MovePartitionsHandler;
import io.convoy.kafka.sharedcluster.SharedClusterPlan;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import io.convoy.plan.model.PlannedNode;
import io.convoy.provision.Membership;
import io.convoy.provision.NodeOrder;
import io.convoy.provision.Provisioners;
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
 * Lets no broker go that has a replica, and no controller that has a vote. What came to such brokers since they were emptied, while
 * people were cutting over, moves after the rest, as often as needed.
 *
 * <p>Nodes of a cluster that goes on have numbers in their plan, unless it is an old one: then partitions have moved. Those of one
 * that is given up as a whole have none: all that it holds was read to its end, or copied, before.
 */
@Singleton
public final class BrokerMembership implements Membership {

    private static final Duration LOOK_LATER = Duration.ofSeconds(10);
    private static final Duration REST_PER_BROKER = Duration.ofMillis(125);

    private final KafkaConnections links;
    private final MovePartitionsHandler mover;
    private final LateReplicas late;
    private final LateVotes votes;
    private final EmptyBrokers empty;

    public BrokerMembership(KafkaConnections links, MovePartitionsHandler mover, Provisioners provisioners) {
        this.links = links;
        this.mover = mover;
        this.late = new LateReplicas(mover);
        this.votes = new LateVotes(provisioners);
        this.empty = new EmptyBrokers(provisioners);
    }

    @Override
    public boolean knows(String software) {
        return software.equals(SharedClusterPlan.SOFTWARE);
    }

    @Override
    public Optional<Outcome> obstacle(StepContext context, RetireNodes step, List<PlannedNode> nodes) {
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

    /** Each look reads every partition of the cluster, and people may need an hour to stop brokers: a large one is asked less often. */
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
                || cluster.target().map(Target::strategy).equals(Optional.of(SharedClusterPlan.STRATEGY));
    }

    /** Why nobody can tell whether a node holds anything: its plan has no number for it, and it is down. */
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

    /** Those of the plan and those that run there now: a node that was made anew meanwhile may have got another number. */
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
