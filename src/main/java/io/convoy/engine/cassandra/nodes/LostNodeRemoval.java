package io.convoy.engine.cassandra.nodes;

import io.convoy.common.base.Deletable;
import io.convoy.common.base.DeletionProof;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.preflight.DatacenterMigration;
import io.convoy.engine.cassandra.ring.LostMember;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.engine.cassandra.verify.KeyspaceRepairProgress;
import io.convoy.engine.cassandra.verify.RepairKeyspaceHandler;
import io.convoy.migration.execution.guard.NestedStep;
import io.convoy.migration.execution.guard.StepPreparation;
import io.convoy.migration.execution.notes.LostNode;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.Replication;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Removes a lost node of the datacenter that is to go from the ring, before any step continues. The steps and guards then
 * see a complete ring, and compare the datacenters as usual.
 *
 * <ol>
 * <li>Every other node must answer and see the node down.
 * <li>The remaining replicas must have every write that a quorum acknowledged, and still form a quorum. Otherwise the node stays in the ring, where the guards name the possible loss.
 * <li>{@code removenode} fills each new replica from only one old replica, and succeeds even if that stream fails.
 * The {@link MovedRanges} are therefore repaired before a quorum of the datacenter is trusted again.
 * </ol>
 */
@Singleton
public final class LostNodeRemoval implements StepPreparation {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final String ROLES = "system_auth";
    private static final NoteKey<KeyspaceRepairProgress> REPAIR_NOTE =
            new NoteKey<>("lost-member-repair", KeyspaceRepairProgress.class);

    private final CassandraConnections connections;
    private final RepairKeyspaceHandler repairs;
    private final NodeDeparture departure = new NodeDeparture();

    LostNodeRemoval(CassandraConnections connections, RepairKeyspaceHandler repairs) {
        this.connections = connections;
        this.repairs = repairs;
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        if (!hasLostMachines(position, context)) {
            return Optional.empty();
        }
        ClusterConnections cluster = connections.forCluster(context.cluster());
        CqlNode node = cluster.connectToAnyNode();
        Ring ring = Ring.of(cluster, node);
        Map<String, Replication> keyspaces = SchemaReader.readReplications(node);
        List<Peer> lost = ring.peers().stream()
                .filter(peer -> LostNode.isLostAddress(
                        context.notes(),
                        cluster.directory()
                                .toInventoryAddress(
                                        peer.address(), peer.cqlEndpoint().host())))
                .toList();
        for (Peer peer : lost) {
            int lostCount = (int) lost.stream()
                    .filter(other -> other.datacenter().equals(peer.datacenter()))
                    .count();
            Optional<List<String>> toRepair = planRemoval(
                    keyspaces,
                    peer.datacenter(),
                    ring.peersIn(peer.datacenter()).size(),
                    lostCount,
                    areRolesCopied(position, context));
            if (isLeaving(peer.datacenter(), context) && toRepair.isPresent()) {
                return remove(
                        new LostMember(peer.address(), peer.datacenter(), peer.rack(), toRepair.get()),
                        ring.peers().stream()
                                .filter(other -> !lost.contains(other))
                                .map(Peer::address)
                                .toList(),
                        keyspaces,
                        context);
            }
        }
        return LostMember.listIn(context.notes()).stream()
                .filter(member -> !member.keyspacesToRepair().isEmpty()
                        && ring.findPeer(member.address()).isEmpty())
                .findFirst()
                .map(member -> repairNext(member, keyspaces, context));
    }

    /** Returns whether nodes were declared lost in a move of Cassandra whose old nodes no Kubernetes operator replaces. */
    static boolean hasLostMachines(Position position, StepContext context) {
        return (position.plan().strategy().equals(DatacenterMigration.STRATEGY)
                        || context.cluster().movesFromMachinesToKubernetes())
                && !LostNode.listIn(context.notes()).isEmpty();
    }

    /** Returns whether the datacenter that stays has all roles. By default, a datacenter has only one replica of each. */
    private static boolean areRolesCopied(Position position, StepContext context) {
        return position.direction() == RunState.Direction.BACK
                || position.completedSteps(CassandraStep.RepairKeyspace.class)
                        .anyMatch(repair -> repair.keyspace().equals(ROLES)
                                && context.cluster().newDatacenters().stream()
                                        .allMatch(datacenter ->
                                                repair.datacenters().contains(datacenter.name())));
    }

    private static boolean isLeaving(String datacenter, StepContext context) {
        return (context.direction() == RunState.Direction.FORWARD
                        ? context.cluster().replacedDatacenters()
                        : context.cluster().newDatacenters())
                .stream().anyMatch(leaving -> leaving.name().equals(datacenter));
    }

    /** Returns the keyspaces to repair after the lost nodes are removed, or empty if removing them could hide a loss. */
    static Optional<List<String>> planRemoval(
            Map<String, Replication> keyspaces, String datacenter, int nodes, int lostNodes, boolean areRolesCopied) {
        List<String> toRepair = new ArrayList<>();
        for (Map.Entry<String, Replication> keyspace : new TreeMap<>(keyspaces).entrySet()) {
            if (Keyspace.isSystem(keyspace.getKey()) && !keyspace.getKey().equals(ROLES)) {
                continue;
            }
            int replicas = keyspace.getValue().replicasIn(datacenter);
            int quorum = replicas / 2 + 1;
            boolean needsQuorum =
                    replicas > 0 && !(areRolesCopied && keyspace.getKey().equals(ROLES));
            if (!keyspace.getValue().isPerDatacenter()
                    || (needsQuorum && (lostNodes >= quorum || nodes - lostNodes < quorum))) {
                return Optional.empty();
            }
            if (replicas > 0 && replicas < nodes) {
                toRepair.add(keyspace.getKey());
            }
        }
        return Optional.of(toRepair);
    }

    private Optional<Outcome> remove(
            LostMember member, List<String> others, Map<String, Replication> keyspaces, StepContext context) {
        ClusterConnections cluster = connections.forCluster(context.cluster());
        NodeResponses<List<String>> views = NodeResponses.queryAll(
                others, address -> cluster.storageService(address).liveNodes(), connections.executor());
        if (views.results().values().stream().anyMatch(live -> live.contains(member.address()))) {
            // The node is treated like any other for as long as it is up.
            return Optional.empty();
        }
        if (!views.failures().isEmpty()
                || !views.results().values().stream().allMatch(live -> live.containsAll(others))) {
            return Optional.of(Outcome.waiting(
                    "The lost node " + member.address()
                            + " is removed from the ring when all other nodes answer and see each other",
                    POLL_INTERVAL));
        }
        if (!LostMember.listIn(context.notes()).contains(member)) {
            context.notes()
                    .put(
                            MovedRanges.KEY.child(member.address()),
                            MovedRanges.read(member, keyspaces, cluster.storageService(others.get(0))::readRanges));
            member.saveTo(context.notes());
            context.notes().remove(REPAIR_NOTE);
            return Optional.of(Outcome.waiting(
                    "The lost node " + member.address() + " is about to be removed from the ring", Duration.ZERO));
        }
        if (context.streams().requestStart().isEmpty()) {
            return Optional.of(Outcome.waiting(
                    "The removal of the lost node " + member.address() + " waits for schema changes", POLL_INTERVAL));
        }
        Deletable.RingMember subject = new Deletable.RingMember(member.address(), member.datacenter());
        NodeDeparture.DepartureState state = DeletionProof.issue(
                subject::equals, proof -> departure.pollRemoval(cluster, subject, others.get(0), proof));
        return Optional.of(
                state.hasFailed()
                        ? Outcome.retry(state.description())
                        : Outcome.waiting("The lost node " + state.description(), POLL_INTERVAL));
    }

    /** The datacenter may have had only one replica of a role, so the roles are repaired from all datacenters. */
    static CassandraStep.RepairKeyspace planRepair(String keyspace, Replication replication, String datacenter) {
        return new CassandraStep.RepairKeyspace(
                keyspace,
                keyspace.equals(ROLES)
                        ? replication.factors().keySet().stream()
                                .filter(name -> replication.replicasIn(name) > 0)
                                .toList()
                        : List.of(datacenter));
    }

    private Outcome repairNext(LostMember member, Map<String, Replication> keyspaces, StepContext context) {
        String keyspace = member.keyspacesToRepair().get(0);
        MovedRanges moved =
                context.notes().find(MovedRanges.KEY.child(member.address())).orElse(new MovedRanges(Map.of()));
        Outcome outcome = Optional.ofNullable(keyspaces.get(keyspace))
                .map(replication -> NestedStep.poll(
                        repairs.restrictTo(moved.select(replication.replicasIn(member.datacenter()))),
                        planRepair(keyspace, replication, member.datacenter()),
                        context,
                        REPAIR_NOTE))
                .orElseGet(Outcome::done);
        if (!(outcome instanceof Outcome.Done)) {
            return outcome;
        }
        context.notes().remove(REPAIR_NOTE);
        member.withFirstKeyspaceRepaired().saveTo(context.notes());
        return Outcome.waiting(
                "Keyspace " + keyspace + " is repaired after the removal of " + member.address(), Duration.ZERO);
    }
}
