package io.convoy.engine.cassandra.guards;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.RunId;
import io.convoy.engine.cassandra.baseline.HintCounters;
import io.convoy.engine.cassandra.baseline.HintLossSnapshot;
import io.convoy.engine.cassandra.baseline.NodeHintCounts;
import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.model.CassandraVersion;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.engine.cassandra.preflight.WorkRates;
import io.convoy.engine.cassandra.rebuild.TableReset;
import io.convoy.engine.cassandra.ring.GossipView;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.engine.cassandra.ring.Truncations;
import io.convoy.engine.cassandra.verify.KeyspaceRepairProgress;
import io.convoy.engine.cassandra.verify.PullJob;
import io.convoy.engine.cassandra.verify.Pulls;
import io.convoy.engine.cassandra.verify.RepairKeyspaceHandler;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.guard.GateHistory;
import io.convoy.migration.execution.guard.NestedStep;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.migration.execution.store.RunReport;
import io.convoy.migration.plan.model.CassandraStep.RepairKeyspace;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * Implements the cluster operations of the pre-deletion safety checks against real nodes. For a
 * repair it calls the normal step handler, and keeps that handler's state between polls in the run's persistent notes.
 */
@Singleton
final class LiveGuardClusterAccess implements GuardClusterAccess {

    private static final NoteKey<KeyspaceRepairProgress> REPAIR_KEY =
            new NoteKey<>("guard-memory", KeyspaceRepairProgress.class);

    private final CassandraConnections connections;
    private final Pulls pulls;
    private final TableReset tableReset;
    private final GateHistory gates;
    private final StepHandler<RepairKeyspace, KeyspaceRepairProgress> repairHandler;
    private final ToIntFunction<RunId> furthestStepLookup;

    @Inject
    LiveGuardClusterAccess(
            CassandraConnections connections,
            Pulls pulls,
            TableReset tableReset,
            GateHistory gates,
            RepairKeyspaceHandler repairHandler,
            RunService runs) {
        this(
                connections,
                pulls,
                tableReset,
                gates,
                repairHandler,
                run -> findLastStartedIndex(runs.createReport(run).steps()));
    }

    LiveGuardClusterAccess(
            CassandraConnections connections,
            Pulls pulls,
            TableReset tableReset,
            GateHistory gates,
            RepairKeyspaceHandler repairHandler,
            ToIntFunction<RunId> furthestStepLookup) {
        this.connections = connections;
        this.pulls = pulls;
        this.tableReset = tableReset;
        this.gates = gates;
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
        return gossip.requireKnown().selectDown(ring.peers());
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
    public List<Keyspace> readKeyspaces(Cluster cluster) {
        return SchemaReader.readKeyspaces(connections.forCluster(cluster).connectToAnyNode());
    }

    @Override
    public Set<String> listTruncatedTables(Cluster cluster, String keyspace, List<Peer> nodes, Instant time) {
        return Truncations.listTablesAfter(
                connections.forCluster(cluster),
                nodes.stream().map(Peer::address).toList(),
                keyspace,
                time,
                connections.executor());
    }

    /** A pass ends with its slowest node. */
    @Override
    public WorkRates readRates(Cluster cluster, Ring ring) {
        ClusterConnections nodes = connections.forCluster(cluster);
        List<String> limited = ring.peers().stream()
                .filter(peer -> !CassandraVersion.parse(peer.version()).has(NodeFeature.UNTHROTTLED_VALIDATION))
                .map(Peer::address)
                .toList();
        return WorkRates.DEFAULT.withValidationLimit(NodeResponses.queryAll(
                        limited, address -> nodes.storageService(address).readCompactionLimit(), connections.executor())
                .results()
                .values()
                .stream()
                .flatMap(Optional::stream)
                .min(Comparator.comparingLong(ByteSize::bytes)));
    }

    @Override
    public long measure(Cluster cluster, List<Peer> nodes, String keyspace, Set<String> tables) {
        return pulls.measure(cluster, nodes, keyspace, tables);
    }

    @Override
    public List<PullJob.Result> pollPulls(List<PullJob> jobs, Optional<Long> plannedThrottle, StepContext context) {
        return pulls.poll(jobs, plannedThrottle, context);
    }

    @Override
    public List<String> listUndersizedKeyspaces(Cluster cluster, WriteFlow flow, List<String> keyspaces) {
        return pulls.listUndersizedKeyspaces(cluster, flow, keyspaces);
    }

    @Override
    public void restoreThrottle(Cluster cluster) {
        pulls.restoreThrottle(cluster);
    }

    @Override
    public boolean startTableReset(WriteFlow flow, Keyspace keyspace, List<String> tables, StepContext context) {
        return tableReset.start(flow, keyspace, tables, context);
    }

    @Override
    public boolean mayHaveGateOpened(StepContext context) {
        return gates.mayHaveOpened(context);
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
}
