package io.convoy.cassandra.guards;

import io.convoy.base.DurationText;
import io.convoy.cassandra.marks.Mark;
import io.convoy.cassandra.marks.Marks;
import io.convoy.cassandra.ring.DatacenterUse;
import io.convoy.cassandra.ring.Peer;
import io.convoy.cassandra.ring.Ring;
import io.convoy.execution.guard.DeletionGuard;
import io.convoy.execution.guard.StepObjections;
import io.convoy.execution.notes.StepObjection;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.StepContext;
import io.convoy.plan.model.Step;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Allows a keyspace to give up replicas in one datacenter only while a comparison with the other datacenter is valid.
 * This applies forwards and in a rollback.
 *
 * <ol>
 * <li>A node that is down cannot report lost hints, so the operator must start it or accept its loss.
 * <li>The last comparison is valid if no node was restarted and no hint was lost since it began. Hints do not cover
 * counters, views and tables with short-lived hints; for these, the leaving datacenter must also have coordinated no
 * write since then.
 * <li>Otherwise the guard compares again. It repeats the comparison if the leaving datacenter meanwhile took writes
 * that may have been missed.
 * </ol>
 */
@Singleton
final class ReplicaComparisonGuard implements DeletionGuard {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final ClusterProofs proofs;
    private final Marks marks;

    ReplicaComparisonGuard(ClusterProofs proofs, Marks marks) {
        this.proofs = proofs;
        this.marks = marks;
    }

    @Override
    public Optional<StepObjection> findRisk(Step step, Position position) {
        List<ReplicaRemoval> removals = ReplicaRemoval.listPlanned(step, position);
        String keyspaces = ReplicaRemoval.joinNames(removals, ReplicaRemoval::keyspace);
        String leaving = ReplicaRemoval.joinNames(removals, ReplicaRemoval::leaving);
        return removals.isEmpty()
                ? Optional.empty()
                : Optional.of(DatacenterUse.keyspaceLoss(
                        keyspaces, leaving, "Writes to " + keyspaces + " that only " + leaving + " has."));
    }

    @Override
    public Optional<Outcome> check(Step step, Position position, StepContext context) {
        List<ReplicaRemoval> removals = ReplicaRemoval.listPending(step, position, context, proofs);
        if (removals.isEmpty()) {
            return Optional.empty();
        }
        ClusterProofs.Placement placement = proofs.readPlacement(context.cluster());
        List<Peer> down = proofs.listDownNodes(context.cluster(), placement.ring());
        for (ReplicaRemoval removal : removals) {
            Optional<Outcome> obstacle = check(removal, placement, down, context);
            if (obstacle.isPresent()) {
                return obstacle;
            }
        }
        return Optional.empty();
    }

    private Optional<Outcome> check(
            ReplicaRemoval removal, ClusterProofs.Placement placement, List<Peer> down, StepContext context) {
        if (placement.countReplicas(removal.keyspace(), removal.staying()) == 0
                || !placement.hasNodes(removal.staying())) {
            return object(
                    removal,
                    context,
                    "It has no replicas in " + removal.staying() + ". Add them and repair the keyspace");
        }
        List<Peer> downStaying = down.stream()
                .filter(node -> node.datacenter().equals(removal.staying()))
                .toList();
        if (!downStaying.isEmpty()) {
            return object(removal, context, "Nodes that stay are down. Start or replace " + listAddresses(downStaying));
        }
        Optional<Outcome> unreadable = StepObjections.raise(
                context,
                "No replica is removed while nodes are down. Start " + listAddresses(down),
                down.stream().map(ReplicaRemoval::nodeLoss).toList(),
                POLL_INTERVAL);
        if (unreadable.isPresent()) {
            return unreadable;
        }
        if (down.containsAll(placement.ring().in(removal.leaving()))) {
            ProofLog.add(
                    context,
                    removal,
                    "None: every node of " + removal.leaving() + " was down, and an operator accepted their loss");
            return Optional.empty();
        }
        Optional<Mark> compared = findMark(removal, down, context);
        Mark now = readMark(placement.ring(), down, context);
        boolean missesHints =
                compared.filter(mark -> missesHints(removal, mark, now, down)).isPresent();
        if (compared.isPresent() && !missesHints && holds(removal, compared.get(), now, context)) {
            ProofLog.add(
                    context,
                    removal,
                    "The comparison of " + DurationText.formatInstant(compared.get().at()) + " still holds by the marks"
                            + (down.isEmpty() ? "" : " of all nodes but " + listAddresses(down)));
            return Optional.empty();
        }
        if (down.stream().anyMatch(node -> node.datacenter().equals(removal.leaving()))) {
            return object(
                    removal,
                    context,
                    "It has to be compared again, which needs every replica. Start " + listAddresses(down)
                            + ", or use 'nodetool removenode'");
        }
        return compareAgain(removal, missesHints, placement.ring(), down, context);
    }

    /**
     * Returns whether the leaving datacenter has more undelivered hints than at the comparison. The count is ignored
     * while a node is down, because hints for that node stay undelivered too.
     */
    private static boolean missesHints(ReplicaRemoval removal, Mark compared, Mark now, List<Peer> down) {
        return down.isEmpty() && now.hasMoreUndeliveredHints(compared, removal.leaving());
    }

    private boolean holds(ReplicaRemoval removal, Mark compared, Mark now, StepContext context) {
        return now.hasKeptAllHintsSince(compared)
                && (now.hasNoWritesSince(compared, removal.leaving(), removal.keyspace())
                        || !proofs.isPartlyUnhinted(context.cluster(), removal.keyspace()));
    }

    private Optional<Outcome> compareAgain(
            ReplicaRemoval removal, boolean isFull, Ring ring, List<Peer> down, StepContext context) {
        Outcome outcome = proofs.compare(removal.toComparison(isFull), context);
        if (outcome instanceof Outcome.Failed failed) {
            return object(removal, context, failed.reason());
        }
        if (outcome instanceof Outcome.NeedsOperator) {
            return StepObjections.raise(
                    context,
                    "Keyspace " + removal.keyspace() + " keeps its replicas in " + removal.leaving()
                            + " until these tables can be compared",
                    StepObjections.listIn(outcome),
                    POLL_INTERVAL);
        }
        if (!(outcome instanceof Outcome.Done done)) {
            return Optional.of(outcome);
        }
        Mark now = readMark(ring, down, context);
        boolean isCurrent = findMark(removal, down, context)
                .filter(compared -> !missesHints(removal, compared, now, down))
                .filter(compared -> now.hasNoWritesSince(compared, removal.leaving(), removal.keyspace())
                        || holds(removal, compared, now, context))
                .isPresent();
        if (!isCurrent) {
            return Optional.of(Outcome.waiting(
                    "Keyspace " + removal.keyspace()
                            + " is compared again: during the comparison a node was restarted, a hint went missing, or a client wrote through "
                            + removal.leaving(),
                    POLL_INTERVAL));
        }
        ProofLog.add(context, removal, "Compared again. " + String.join(". ", done.evidence()));
        return Optional.empty();
    }

    private Optional<Mark> findMark(ReplicaRemoval removal, List<Peer> down, StepContext context) {
        return marks.of(context.cluster().name(), removal.compared().datacenter(), Set.of(removal.keyspace()))
                .map(mark -> without(mark, down));
    }

    private Mark readMark(Ring ring, List<Peer> down, StepContext context) {
        List<String> live = ring.peers().stream()
                .filter(node -> !down.contains(node))
                .map(Peer::address)
                .toList();
        return without(proofs.readMark(context.cluster(), live, context.now()), down);
    }

    private static Mark without(Mark mark, List<Peer> nodes) {
        return mark.without(
                nodes.stream().map(Peer::hostId).toList(),
                nodes.stream().map(Peer::address).toList());
    }

    private static Optional<Outcome> object(ReplicaRemoval removal, StepContext context, String reason) {
        return StepObjections.raise(
                context,
                "Keyspace " + removal.keyspace() + " keeps its replicas in " + removal.leaving() + ". " + reason,
                List.of(removal.loss("No valid comparison shows that there are none.")),
                POLL_INTERVAL);
    }

    private static String listAddresses(List<Peer> nodes) {
        return nodes.stream().map(Peer::address).collect(Collectors.joining(", "));
    }
}
