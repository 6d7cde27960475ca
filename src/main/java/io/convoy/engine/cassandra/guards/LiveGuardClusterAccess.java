package io.convoy.engine.cassandra.guards;

import io.convoy.common.base.RunId;
import io.convoy.engine.cassandra.baseline.HintCounters;
import io.convoy.engine.cassandra.baseline.HintLossSnapshot;
import io.convoy.engine.cassandra.baseline.NodeHintCounts;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.ring.GossipView;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.engine.cassandra.ring.Truncations;
import io.convoy.engine.cassandra.verify.ComparisonMemory;
import io.convoy.engine.cassandra.verify.KeyspaceRepairProgress;
import io.convoy.engine.cassandra.verify.RepairKeyspaceHandler;
import io.convoy.engine.cassandra.verify.VerifyDatacenterHandler;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.guard.NestedStep;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.migration.execution.store.RunReport;
import io.convoy.migration.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * Implements the cluster operations of the pre-deletion safety checks against real nodes. For a data comparison or a
 * repair it calls the normal step handler, and keeps that handler's state between polls in the run's persistent notes.
 */
@Singleton
final class LiveGuardClusterAccess implements GuardClusterAccess {

    private static final NoteKey<ComparisonMemory> COMPARISON_KEY =
            new NoteKey<>("guard-memory", ComparisonMemory.class);
    private static final NoteKey<KeyspaceRepairProgress> REPAIR_KEY =
            new NoteKey<>("guard-memory", KeyspaceRepairProgress.class);

    private final CassandraConnections connections;
    private final StepHandler<VerifyDatacenter, ComparisonMemory> comparisonHandler;
    private final StepHandler<RepairKeyspace, KeyspaceRepairProgress> repairHandler;
    private final ToIntFunction<RunId> furthestStepLookup;

    @Inject
    LiveGuardClusterAccess(
            CassandraConnections connections,
            VerifyDatacenterHandler comparisonHandler,
            RepairKeyspaceHandler repairHandler,
            RunService runs) {
        this(
                connections,
                comparisonHandler,
                repairHandler,
                run -> findLastStartedIndex(runs.createReport(run).steps()));
    }

    LiveGuardClusterAccess(
            CassandraConnections connections,
            VerifyDatacenterHandler comparisonHandler,
            RepairKeyspaceHandler repairHandler,
            ToIntFunction<RunId> furthestStepLookup) {
        this.connections = connections;
        this.comparisonHandler = comparisonHandler;
        this.repairHandler = repairHandler;
        this.furthestStepLookup = furthestStepLookup;
    }

    private static int findLastStartedIndex(List<RunReport.StepReport> steps) {
        return IntStream.range(0, steps.size())
                .filter(index -> !steps.get(index).attempts().isEmpty())
                .max()
                .orElse(0);
    }

    @Override
    public ReplicaLayout readReplicaLayout(Cluster cluster) {
        ClusterConnections clusterConnections = connections.forCluster(cluster);
        CqlNode node = clusterConnections.connectToAnyNode();
        return new ReplicaLayout(Ring.readConfirmed(clusterConnections, node), SchemaReader.readReplications(node));
    }

    @Override
    public List<Peer> listDownNodes(Cluster cluster, Ring ring) {
        GossipView gossip = GossipView.readFromFirstReachable(ring.addresses(), connections.forCluster(cluster));
        if (!gossip.isKnown()) {
            throw new UnreachableException("No node answers JMX, so Convoy cannot tell which nodes are down");
        }
        return ring.peers().stream()
                .filter(peer -> gossip.isDown(peer.address()))
                .toList();
    }

    @Override
    public Map<String, NodeHints> readHints(Cluster cluster, String datacenter, List<String> addresses) {
        ClusterConnections clusterConnections = connections.forCluster(cluster);
        NodeResponses<NodeHints> responses = NodeResponses.queryAll(
                addresses,
                address -> new NodeHints(
                        clusterConnections.capabilities(address).readHintTargetsOutside(datacenter),
                        HintCounters.readTotalHints(clusterConnections.jmxNode(address))),
                connections.executor());
        if (!responses.failures().isEmpty()) {
            throw new UnreachableException("The hints of " + datacenter + " cannot be read: "
                    + String.join("; ", responses.failures().values()));
        }
        return responses.results();
    }

    @Override
    public HintLossSnapshot readHintLossSnapshot(Cluster cluster, List<String> addresses, Instant now) {
        return NodeHintCounts.takeSnapshot(connections.forCluster(cluster), addresses, now, connections.executor());
    }

    @Override
    public boolean canMissWritesUndetected(Cluster cluster, String keyspace) {
        CqlNode node = connections.forCluster(cluster).connectToAnyNode();
        return SchemaReader.readKeyspaces(node).stream()
                .anyMatch(candidate ->
                        candidate.name().equals(keyspace) && SchemaReader.canMissWritesWithoutHints(node, candidate));
    }

    @Override
    public boolean hasTruncatedTable(Cluster cluster, String keyspace, List<Peer> nodes) {
        return !Truncations.listTablesAfter(
                        connections.forCluster(cluster),
                        nodes.stream().map(Peer::address).toList(),
                        keyspace,
                        Instant.EPOCH,
                        connections.executor())
                .isEmpty();
    }

    @Override
    public Outcome pollComparison(VerifyDatacenter comparison, StepContext context) {
        return NestedStep.poll(comparisonHandler, comparison, context, memoryKey(comparison, context));
    }

    @Override
    public Outcome pollRepair(RepairKeyspace repair, StepContext context) {
        return NestedStep.poll(
                repairHandler, repair, context, REPAIR_KEY.child(context.step(), "repair", repair.keyspace()));
    }

    @Override
    public int findFurthestStep(RunId run) {
        return furthestStepLookup.applyAsInt(run);
    }

    private static NoteKey<ComparisonMemory> memoryKey(VerifyDatacenter comparison, StepContext context) {
        // The scope of a repeated comparison depends on the direction, so a rollback must not finish the gate's earlier
        // one.
        boolean isReturn = context.direction() == RunState.Direction.BACK
                && comparison.purpose() == VerifyDatacenter.Purpose.REPEAT;
        String kind = comparison.standstill().orElse(false) ? "standstill" : isReturn ? "return" : "comparison";
        return COMPARISON_KEY.child(
                context.step(), kind, comparison.datacenter(), String.join(",", comparison.keyspaces()));
    }
}
