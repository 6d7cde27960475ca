package io.convoy.kafka.brokers;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.client.LiveCluster;
import io.convoy.kafka.client.Quorum;
import io.convoy.kafka.client.Quorum.Learner;
import io.convoy.kafka.model.KafkaView.LiveBroker;
import io.convoy.plan.model.KafkaStep.MoveControllers;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;

/**
 * Changes the KRaft quorum by one voter at a time. It adds the new voters first, then removes the old ones, and the
 * active controller last.
 */
@Singleton
public class MoveControllersHandler implements StatelessHandler<MoveControllers> {

    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration LATER = Duration.ofSeconds(2);

    private final KafkaConnections links;

    public MoveControllersHandler(KafkaConnections links) {
        this.links = links;
    }

    @Override
    public Class<MoveControllers> stepType() {
        return MoveControllers.class;
    }

    @Override
    public Outcome advance(MoveControllers step, StepContext context) {
        LiveCluster live = links.to(context.cluster());
        return live.quorum()
                .map(quorum -> advance(step, live, quorum))
                .orElseGet(() ->
                        Outcome.giveUp("The cluster keeps its metadata in ZooKeeper and has no controller quorum"));
    }

    private static Outcome advance(MoveControllers step, LiveCluster live, Quorum quorum) {
        Optional<Integer> missing = step.voters().stream()
                .filter(id -> !quorum.voterIds().contains(id))
                .findFirst();
        if (missing.isPresent()) {
            return add(missing.get(), step, live, quorum);
        }
        Optional<Learner> surplus = quorum.nextToGo(id -> !step.voters().contains(id));
        if (surplus.isPresent() && !quorum.canDismiss(surplus.get().id())) {
            return Outcome.waiting(
                    "Controller " + surplus.get().id() + " keeps its vote, because without it too few voters are up: "
                            + quorum.lagging() + " of " + quorum.voterIds() + " lag or are down",
                    LATER);
        }
        if (surplus.isPresent()) {
            live.removeVoter(surplus.get());
            // After the leader is removed, there is briefly none. A broker may then forward a request to the old
            // leader, which never replies, so wait longer.
            return Outcome.waiting(
                    "Controller " + surplus.get().id() + " gives up its vote",
                    surplus.get().id() == quorum.leader() ? LATER : SOON);
        }
        return Outcome.done(
                "The voters of the quorum are the controllers " + quorum.voterIds() + ", led by " + quorum.leader());
    }

    private static Outcome add(int id, MoveControllers step, LiveCluster live, Quorum quorum) {
        Optional<Learner> learner = quorum.observer(id);
        Optional<String> host =
                apart(id, step).or(() -> live.brokers().broker(id).map(LiveBroker::host));
        if (learner.isEmpty() || host.isEmpty()) {
            return Outcome.waiting("Controller " + id + " has not caught up with the metadata yet", SOON);
        }
        live.addVoter(learner.get(), endpoints(host.get(), quorum));
        return Outcome.waiting("Controller " + id + " gets a vote", SOON);
    }

    private static Optional<String> apart(int id, MoveControllers step) {
        return step.apart().orElse(List.of()).stream()
                .filter(node -> node.number().equals(Optional.of(id)))
                .flatMap(node -> node.address().stream())
                .findFirst();
    }

    /** Returns the endpoints for a new voter: the leader's listeners and ports, with the new voter's host. */
    private static Set<RaftVoterEndpoint> endpoints(String host, Quorum quorum) {
        return quorum.endpoints().stream()
                .map(endpoint -> new RaftVoterEndpoint(endpoint.listener(), host, endpoint.port()))
                .collect(Collectors.toSet());
    }
}
