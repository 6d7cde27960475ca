package io.convoy.cassandra.guards;

import io.convoy.base.RunId;
import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.CqlNode;
import io.convoy.cassandra.link.NodeAnswers;
import io.convoy.cassandra.link.NodeViews;
import io.convoy.cassandra.link.UnreachableException;
import io.convoy.cassandra.marks.HintCounters;
import io.convoy.cassandra.marks.Mark;
import io.convoy.cassandra.marks.NodeCounts;
import io.convoy.cassandra.ring.GossipView;
import io.convoy.cassandra.ring.Peer;
import io.convoy.cassandra.ring.Ring;
import io.convoy.cassandra.ring.Schema;
import io.convoy.cassandra.verify.RepairKeyspaceHandler;
import io.convoy.cassandra.verify.VerifyDatacenterHandler;
import io.convoy.execution.engine.RunService;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepHandler;
import io.convoy.execution.run.StepMemory;
import io.convoy.execution.store.RunReport;
import io.convoy.inventory.model.Cluster;
import io.convoy.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.plan.model.Step;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * Gives the deletion guards access to real nodes. It polls the comparison and repair handlers with a step memory that
 * is stored in the run notes.
 */
@Singleton
final class LiveClusterProofs implements ClusterProofs {

    private final CassandraConnections links;
    private final StepHandler<VerifyDatacenter, ?> comparisons;
    private final StepHandler<RepairKeyspace, ?> repairs;
    private final ToIntFunction<RunId> furthestSteps;

    @Inject
    LiveClusterProofs(
            CassandraConnections links, VerifyDatacenterHandler comparisons, RepairKeyspaceHandler repairs, RunService runs) {
        this(links, comparisons, repairs, run -> findLastBegun(runs.createReport(run).steps()));
    }

    LiveClusterProofs(
            CassandraConnections links,
            VerifyDatacenterHandler comparisons,
            RepairKeyspaceHandler repairs,
            ToIntFunction<RunId> furthestSteps) {
        this.links = links;
        this.comparisons = comparisons;
        this.repairs = repairs;
        this.furthestSteps = furthestSteps;
    }

    private static int findLastBegun(List<RunReport.StepReport> steps) {
        return IntStream.range(0, steps.size())
                .filter(index -> !steps.get(index).attempts().isEmpty())
                .max()
                .orElse(0);
    }

    @Override
    public Placement readPlacement(Cluster cluster) {
        ClusterConnections link = links.to(cluster);
        CqlNode node = link.anyCql();
        return new Placement(Ring.of(link, node), Schema.replications(node));
    }

    @Override
    public List<Peer> listDownNodes(Cluster cluster, Ring ring) {
        GossipView gossip = GossipView.ofAny(ring.addresses(), links.to(cluster));
        if (!gossip.isKnown()) {
            throw new UnreachableException("No node answers JMX, so Convoy cannot tell which nodes are down");
        }
        return ring.peers().stream()
                .filter(peer -> !gossip.live().contains(peer.address()))
                .toList();
    }

    @Override
    public Map<String, NodeHints> readHints(Cluster cluster, String datacenter, List<String> addresses) {
        ClusterConnections link = links.to(cluster);
        NodeAnswers<NodeHints> answers = NodeAnswers.ask(
                addresses,
                address -> new NodeHints(
                        new NodeViews(link.cql(address)).hintsOutside(datacenter),
                        HintCounters.read(link.jmxNode(address))),
                links.threads());
        if (!answers.silent().isEmpty()) {
            throw new UnreachableException("The hints of " + datacenter + " cannot be read: "
                    + String.join("; ", answers.silent().values()));
        }
        return answers.given();
    }

    @Override
    public Mark readMark(Cluster cluster, List<String> addresses, Instant now) {
        return NodeCounts.mark(links.to(cluster), addresses, now, links.threads());
    }

    @Override
    public boolean isPartlyUnhinted(Cluster cluster, String keyspace) {
        CqlNode node = links.to(cluster).anyCql();
        return Schema.keyspaces(node).stream()
                .anyMatch(each -> each.name().equals(keyspace) && Schema.isPartlyUnhinted(node, each));
    }

    @Override
    public Outcome compare(VerifyDatacenter comparison, StepContext context) {
        return poll(
                comparisons,
                comparison,
                context,
                "comparison/" + comparison.datacenter() + "/" + String.join(",", comparison.keyspaces()));
    }

    @Override
    public Outcome repair(RepairKeyspace repair, StepContext context) {
        return poll(repairs, repair, context, "repair/" + repair.keyspace());
    }

    @Override
    public int findFurthestStep(RunId run) {
        return furthestSteps.applyAsInt(run);
    }

    private static <S extends Step, M extends Record> Outcome poll(
            StepHandler<S, M> handler, S step, StepContext context, String subject) {
        String key = "guard-memory/" + context.step() + "/" + subject;
        StepMemory<M> memory = new StepMemory<>(context.notes().find(key, handler.memoryType()));
        try {
            Outcome outcome = handler.advance(step, context, memory);
            if (outcome instanceof Outcome.Done) {
                memory.clear();
            }
            return outcome;
        } finally {
            memory.get().ifPresentOrElse(known -> context.notes().put(key, known), () -> context.notes()
                    .remove(key));
        }
    }
}
