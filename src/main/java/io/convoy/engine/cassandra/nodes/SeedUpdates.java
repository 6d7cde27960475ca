package io.convoy.engine.cassandra.nodes;

import io.convoy.common.base.Digest;
import io.convoy.common.base.DurationText;
import io.convoy.common.base.Plurals;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.NodeDirectory;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.SeedUpdater;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Has the provisioner update the seeds of some nodes, a few at a time. The caller reads the seeds afterwards from
 * the nodes that report them.
 */
record SeedUpdates(SeedUpdater updater, StepContext context) {

    private static final NoteKey<Update> KEY = new NoteKey<>("seed-update", Update.class);
    static final int NODES_AT_ONCE = 8;
    private static final Duration RETRY_TIME = Duration.ofMinutes(1);
    static final Duration TIME_LIMIT = Duration.ofMinutes(10);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /** The update of one node. After it has ended, the node is left to the operator. */
    record Update(Instant begunAt, boolean hasEnded, Optional<String> failure) {}

    static NodeOrder createOrder(Peer peer, List<String> seeds, NodeDirectory directory, Cluster cluster) {
        String address =
                directory.toInventoryAddress(peer.address(), peer.cqlEndpoint().host());
        String name = peer.findIn(directory).map(NodeDirectory.Entry::name).orElse(address);
        return NodeOrder.ofSeeds(
                cluster,
                peer.datacenter(),
                peer.version(),
                new PlannedNode(name, peer.rack(), Optional.of(address), Optional.empty(), Optional.empty()),
                seeds);
    }

    /** Sends the orders that have not ended. Returns empty if there are none. */
    Optional<Outcome> advance(List<NodeOrder> orders) {
        List<NodeOrder> open = orders.stream()
                .filter(order -> find(order).filter(Update::hasEnded).isEmpty())
                .toList();
        open.stream().limit(NODES_AT_ONCE).forEach(this::send);
        return open.isEmpty()
                ? Optional.empty()
                : Optional.of(new Outcome.Waiting(
                        Progress.unmeasured(
                                "The provisioner updates the seeds of " + Plurals.format(open.size(), "node")),
                        POLL_INTERVAL,
                        true));
    }

    Optional<String> describeFirstFailure(List<NodeOrder> orders) {
        return orders.stream()
                .flatMap(order -> find(order)
                        .flatMap(Update::failure)
                        .map(reason -> "The provisioner could not update the seeds of " + order.node() + ": " + reason)
                        .stream())
                .findFirst();
    }

    private void send(NodeOrder order) {
        Instant begunAt = find(order).map(Update::begunAt).orElse(context.now());
        ProvisionState state = updater.updateSeeds(order);
        Update update;
        if (state instanceof ProvisionState.Present) {
            update = new Update(begunAt, true, Optional.empty());
        } else if (state instanceof ProvisionState.Failed failed) {
            update = new Update(begunAt, context.now().isAfter(begunAt.plus(RETRY_TIME)), Optional.of(failed.reason()));
        } else {
            update = new Update(
                    begunAt,
                    context.now().isAfter(begunAt.plus(TIME_LIMIT)),
                    Optional.of("it did not answer 'present' within " + DurationText.format(TIME_LIMIT)));
        }
        context.notes().put(keyOf(order), update);
    }

    private Optional<Update> find(NodeOrder order) {
        return context.notes().find(keyOf(order));
    }

    /** Another list of seeds, after a change of the ring, is another update. */
    private static NoteKey<Update> keyOf(NodeOrder order) {
        return KEY.child(
                order.node(),
                Digest.of(order.address() + " " + order.settings()).brief());
    }
}
