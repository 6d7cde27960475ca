package io.convoy.engine.cassandra.guards;

import io.convoy.common.base.DurationText;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.ring.DatacenterDependencies;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.DeletionGuard;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.Step;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps a keyspace's replicas in the datacenter that leaves until the last pass has ended, and runs that pass if no step has.
 * It applies forwards and in a rollback. A down node may have writes that no other has, so an operator must start it or accept
 * its loss.
 */
@Singleton
public final class LastPassGuard implements DeletionGuard {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final GuardClusterAccess clusterAccess;

    LastPassGuard(GuardClusterAccess clusterAccess) {
        this.clusterAccess = clusterAccess;
    }

    @Override
    public StepObjection describeRisk(Step step, Position position) {
        List<ReplicaRemoval> removals = ReplicaRemoval.listPlanned(step, position);
        String keyspaces = ReplicaRemoval.joinNames(removals, ReplicaRemoval::keyspace);
        String leavingDatacenters = ReplicaRemoval.joinNames(removals, ReplicaRemoval::leavingDatacenter);
        return DatacenterDependencies.keyspaceLoss(
                keyspaces, leavingDatacenters, "Writes to " + keyspaces + " that only " + leavingDatacenters + " has.");
    }

    @Override
    public Optional<Outcome> check(Step step, Position position, StepContext context) {
        List<ReplicaRemoval> removals = ReplicaRemoval.listPending(step, position, context, clusterAccess);
        if (removals.isEmpty()) {
            return Optional.empty();
        }
        GuardClusterAccess.ReplicaLayout layout = clusterAccess.readReplicaLayout(context.cluster());
        List<Peer> downNodes = clusterAccess.listDownNodes(context.cluster(), layout.ring());
        Passes passes = new Passes(clusterAccess, layout, position, context);
        return removals.stream()
                .flatMap(removal -> checkNodes(removal, layout, downNodes, context)
                        .or(() -> checkPass(removal, passes, layout.ring(), downNodes, context))
                        .stream())
                .findFirst();
    }

    private static Optional<Outcome> checkNodes(
            ReplicaRemoval removal,
            GuardClusterAccess.ReplicaLayout layout,
            List<Peer> downNodes,
            StepContext context) {
        if (removal.removesOnlyCopy(layout)) {
            return raiseObjection(
                    removal,
                    context,
                    "It has no replicas in " + removal.remainingDatacenter() + ". Add them and repair the keyspace");
        }
        List<Peer> downRemainingNodes = downNodes.stream()
                .filter(node -> node.datacenter().equals(removal.remainingDatacenter()))
                .toList();
        if (!downRemainingNodes.isEmpty()) {
            return raiseObjection(
                    removal,
                    context,
                    "Nodes that stay are down or cut off. Start or reconnect " + listAddresses(downRemainingNodes));
        }
        return StepObjections.raise(
                RunCode.NODES_DOWN,
                context,
                "No replica is removed while nodes are down or cut off. Start or reconnect " + listAddresses(downNodes),
                downNodes.stream().map(ReplicaRemoval::describeNodeLoss).toList(),
                POLL_INTERVAL);
    }

    /** An operator has accepted the loss of the down nodes. */
    private static Optional<Outcome> checkPass(
            ReplicaRemoval removal, Passes passes, Ring ring, List<Peer> downNodes, StepContext context) {
        if (downNodes.containsAll(ring.peersIn(removal.leavingDatacenter()))) {
            ProofLog.recordProof(
                    context,
                    removal,
                    "None: every node of " + removal.leavingDatacenter()
                            + " was down, and an operator accepted their loss");
            return Optional.empty();
        }
        PassRequest request = new PassRequest(
                removal.flow(),
                List.of(removal.keyspace()),
                PassRule.Occasion.WITHDRAWAL,
                downNodes.stream().map(Peer::address).collect(Collectors.toSet()));
        if (!passes.isRunning(request)) {
            List<Peer> unread = passes.losses().listSilentNodes().stream()
                    .filter(node -> !downNodes.contains(node)
                            && Set.of(removal.leavingDatacenter(), removal.remainingDatacenter())
                                    .contains(node.datacenter()))
                    .toList();
            if (!unread.isEmpty()) {
                throw new UnreachableException("The counters of hints and writes of " + listAddresses(unread)
                        + " cannot be read over JMX and CQL");
            }
            if (passes.losses().hasOriginNeverBeenUsed(request)) {
                ProofLog.recordProof(
                        context,
                        removal,
                        "No pass: no client has written through " + removal.leavingDatacenter() + ", and no quorum of "
                                + removal.remainingDatacenter() + " has failed");
                return Optional.empty();
            }
            // The HintDeliveryGuard has seen all listed hints delivered, except those for down nodes.
            if (downNodes.isEmpty()) {
                passes.losses().observe().recordVanishedHints(context.notes(), removal.leavingDatacenter());
            }
        }
        Optional<Outcome> pass = passes.advance(List.of(request));
        if (pass.isEmpty()) {
            Instant start = passes.planner()
                    .createRule(removal.flow())
                    .findLastPassStart(removal.keyspace())
                    .orElseThrow();
            ProofLog.recordProof(
                    context,
                    removal,
                    "The last pass began at " + DurationText.formatInstant(start) + " and has ended"
                            + (downNodes.isEmpty()
                                    ? ""
                                    : ". An operator accepted the loss of " + listAddresses(downNodes))
                            + passes.planner()
                                    .describeOpenEvents(request)
                                    .map(events -> ". No time was left to repeat it, although " + events)
                                    .orElse("")
                            + (passes.losses().observe().hasWrittenAfter(removal.leavingDatacenter(), start)
                                    ? ". Clients have written through " + removal.leavingDatacenter() + " since"
                                    : ""));
        }
        return pass;
    }

    private static Optional<Outcome> raiseObjection(ReplicaRemoval removal, StepContext context, String reason) {
        return StepObjections.raise(
                CassandraCode.REPLICAS_UNPROVEN,
                context,
                "Keyspace " + removal.keyspace() + " keeps its replicas in " + removal.leavingDatacenter() + ". "
                        + reason,
                List.of(removal.describeLoss("No pass shows that there are none.")),
                POLL_INTERVAL);
    }

    private static String listAddresses(List<Peer> nodes) {
        return nodes.stream().map(Peer::address).collect(Collectors.joining(", "));
    }
}
