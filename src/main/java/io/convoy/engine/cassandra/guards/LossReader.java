package io.convoy.engine.cassandra.guards;

import io.convoy.engine.cassandra.baseline.HintLossSnapshot;
import io.convoy.engine.cassandra.baseline.LossEvent;
import io.convoy.engine.cassandra.baseline.LossLog;
import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the nodes' counters once in a poll, and adds what they show to the {@link LossLog}. */
final class LossReader {

    private final GuardClusterAccess clusterAccess;
    private final GuardClusterAccess.ReplicaLayout layout;
    private final Position position;
    private final StepContext context;
    private @Nullable HintLossSnapshot reading;

    LossReader(
            GuardClusterAccess clusterAccess,
            GuardClusterAccess.ReplicaLayout layout,
            Position position,
            StepContext context) {
        this.clusterAccess = clusterAccess;
        this.layout = layout;
        this.position = position;
        this.context = context;
    }

    /** Returns the log with this poll's reading. */
    LossLog observe() {
        read();
        return LossLog.find(context.notes()).orElseThrow();
    }

    List<Peer> listSilentNodes() {
        return layout.ring().peers().stream()
                .filter(peer -> !read().hasNode(peer.hostId()))
                .toList();
    }

    /** Returns whether a rollback's clients can return without a pass, because the origin has counted none of their writes. */
    boolean isOriginUnused(PassRequest request) {
        String origin = request.flow().origin();
        return position.direction() == Direction.BACK
                && !observe().hasWrittenAfter(origin, Instant.MIN)
                && !listSilentNodes().containsAll(layout.ring().peersIn(origin))
                && !observe()
                        .hasQuorumFailed(origin, layout.ring().peersIn(origin).size());
    }

    /**
     * Returns whether a rollback can withdraw the origin without a pass. Once a gate may have opened, that takes counters
     * that no restart has reset. The destination must also have kept its own writes.
     */
    boolean hasOriginNeverBeenUsed(PassRequest request) {
        WriteFlow flow = request.flow();
        LossLog log = observe();
        boolean areCountsWhole = log.events().stream().noneMatch(event -> event.cause() == LossEvent.Cause.UNRECORDED)
                && log.streamFailures().noneMatch(event -> event.datacenter().equals(flow.origin()));
        return position.direction() == Direction.BACK
                && !log.hasWrittenAfter(flow.origin(), Instant.MIN)
                && (areCountsWhole || !clusterAccess.mayHaveGateOpened(context))
                && request.keyspaces().stream()
                        .noneMatch(keyspace -> log.hasQuorumFailed(
                                flow.destination(), layout.countReplicas(keyspace, flow.destination())));
    }

    private HintLossSnapshot read() {
        if (reading == null) {
            reading = clusterAccess.readHintLossSnapshot(
                    context.cluster(), layout.ring().addresses(), context.now());
            LossLog.observe(context.notes(), reading, layout.ring());
        }
        return reading;
    }
}
