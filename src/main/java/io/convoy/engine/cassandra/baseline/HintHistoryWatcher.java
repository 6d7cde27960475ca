package io.convoy.engine.cassandra.baseline;

import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.NodeRefusedException;
import io.convoy.engine.cassandra.connection.UnreachableClusterException;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.PlannedStep;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/** Continues the {@link HintHistory} and {@link SeenTransactions} from a plan's first comparison to its last. */
@Singleton
final class HintHistoryWatcher implements RunWatcher {
    private static final Logger LOG = Logger.getLogger(HintHistoryWatcher.class);

    /** The interval is shorter than the rolling restart of a large datacenter. */
    private static final Duration INTERVAL = Duration.ofMinutes(30);

    private static final NoteKey<LastReading> NOTE = new NoteKey<>("hint-reading", LastReading.class);

    private final CassandraConnections connections;

    /** The last attempt to read the counters, successful or not. */
    record LastReading(Instant at) {}

    HintHistoryWatcher(CassandraConnections connections) {
        this.connections = connections;
    }

    @Override
    public Optional<Outcome> watch(Position position, StepContext context) {
        readIfDue(position, context);
        return Optional.empty();
    }

    private void readIfDue(Position position, StepContext context) {
        List<VerifyDatacenter> ahead = position.plan().steps().stream()
                .skip(position.step())
                .map(PlannedStep::apply)
                .filter(VerifyDatacenter.class::isInstance)
                .map(VerifyDatacenter.class::cast)
                .toList();
        if (ahead.isEmpty()
                || position.startedSteps(VerifyDatacenter.class).findAny().isEmpty()) {
            return;
        }
        Optional<LastReading> last = context.notes().find(NOTE);
        if (last.isEmpty() || !context.now().isBefore(last.get().at().plus(INTERVAL))) {
            context.notes().put(NOTE, new LastReading(context.now()));
            if (HintHistory.find(context.notes()).isPresent()) {
                readCounters(ahead.stream().anyMatch(step -> step.standstill().orElse(false)), context);
            }
        }
    }

    private void readCounters(boolean hasTransactions, StepContext context) {
        try {
            ClusterConnections nodes = connections.forCluster(context.cluster());
            Ring ring = Ring.readConfirmed(nodes, nodes.connectToAnyNode());
            HintLossSnapshot current =
                    NodeHintCounts.takeSnapshot(nodes, ring.addresses(), context.now(), connections.executor());
            HintHistory.record(context.notes(), current, current, ring);
            if (hasTransactions) {
                SeenTransactions.update(context.notes(), nodes, current.listAddresses(), connections.executor());
            }
        } catch (UnreachableException | UnreachableClusterException | NodeRefusedException e) {
            // The counters are cumulative, so the next reading covers this interval or reports a gap.
            LOG.debugf(e, "The hint counters of run %s could not be read", context.run());
        }
    }
}
