package io.convoy.engine.cassandra.baseline;

import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.connection.NodeRefusedException;
import io.convoy.engine.cassandra.connection.UnreachableClusterException;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.ring.GossipView;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepTrait;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/** Continues the {@link UnprovenRanges} and {@link SeenTransactions} from a plan's first copy to its last withdrawal. */
@Singleton
final class UnprovenRangesWatcher implements RunWatcher {
    private static final Logger LOG = Logger.getLogger(UnprovenRangesWatcher.class);

    /** The interval is shorter than the rolling restart of a large datacenter. */
    private static final Duration INTERVAL = Duration.ofMinutes(30);

    private static final int MAX_WITNESSES = 3;

    private static final NoteKey<LastReading> NOTE = new NoteKey<>("hint-reading", LastReading.class);

    private final CassandraConnections connections;

    /** The last attempt to read the counters, successful or not, with the new datacenters whose copy is on record. */
    record LastReading(Instant at, Optional<Set<String>> datacenters) {}

    UnprovenRangesWatcher(CassandraConnections connections) {
        this.connections = connections;
    }

    @Override
    public Optional<Outcome> watch(Position position, StepContext context) {
        readIfDue(position, context);
        return Optional.empty();
    }

    private void readIfDue(Position position, StepContext context) {
        List<Step> ahead = position.plan().steps().stream()
                .skip(position.step())
                .map(PlannedStep::apply)
                .toList();
        Set<String> datacenters = Stream.concat(
                        position.startedSteps(Step.class)
                                .flatMap(step -> step.traits().stream(StepTrait.Rebuilds.class))
                                .map(StepTrait.Rebuilds::datacenter),
                        position.startedSteps(VerifyDatacenter.class).map(VerifyDatacenter::datacenter))
                .collect(Collectors.toSet());
        // The freeze waits for all nodes, so the record knows them even if they fail as the copy begins.
        if ((datacenters.isEmpty()
                        && position.currentSteps().stream()
                                .noneMatch(step -> step.traits().has(StepTrait.Flag.FREEZES_SCHEMA)))
                || ahead.stream()
                        .noneMatch(step ->
                                step instanceof VerifyDatacenter || step instanceof CassandraStep.SetReplication)) {
            return;
        }
        Optional<LastReading> previous = context.notes().find(NOTE);
        boolean isRecent = previous.filter(
                        last -> context.now().isBefore(last.at().plus(INTERVAL))
                                && last.datacenters().orElse(Set.of()).containsAll(datacenters))
                .isPresent();
        OutageWatch watch = context.notes().find(OutageWatch.KEY).orElseGet(() -> OutageWatch.startAt(context.now()));
        if (isRecent && !watch.isDue(context.now())) {
            return;
        }
        context.notes().put(OutageWatch.KEY, watch.withAttempt(context.now()));
        if (!isRecent) {
            context.notes().put(NOTE, new LastReading(context.now(), previous.flatMap(LastReading::datacenters)));
        }
        try {
            ClusterConnections nodes = connections.forCluster(context.cluster());
            CqlNode contact = nodes.connectToAnyNode();
            Ring ring = Ring.readConfirmed(nodes, contact);
            Optional<Set<String>> down = readDownNodes(nodes, ring, contact);
            down.ifPresent(view -> recordShutdowns(nodes, ring, view, context));
            if (!isRecent || down.filter(watch::isJointOutageChangedBy).isPresent()) {
                readCounters(nodes, ring, datacenters, hasDowntime(ahead), context);
            }
            down.ifPresent(view -> context.notes().put(OutageWatch.KEY, watch.withView(view, context.now())));
        } catch (UnreachableException | UnreachableClusterException | NodeRefusedException e) {
            // The counters are cumulative, so the next reading covers this interval or reports a gap.
            LOG.debugf(e, "The hint counters of run %s could not be read", context.run());
        }
    }

    private static void recordShutdowns(ClusterConnections nodes, Ring ring, Set<String> down, StepContext context) {
        String gossipInfo = down.isEmpty()
                ? ""
                : ring.addresses().stream()
                        .filter(address -> !down.contains(address))
                        .limit(MAX_WITNESSES)
                        .map(address -> CleanShutdowns.readGossipInfo(nodes.jmxNode(address)))
                        .filter(text -> !text.isEmpty())
                        .findFirst()
                        .orElse("");
        CleanShutdowns known = CleanShutdowns.load(context.notes());
        CleanShutdowns current = known.withView(gossipInfo, context.now());
        if (!current.equals(known)) {
            context.notes().put(CleanShutdowns.KEY, current);
        }
    }

    private static boolean hasDowntime(List<Step> steps) {
        return steps.stream()
                .anyMatch(step -> step instanceof VerifyDatacenter comparison
                        && comparison.standstill().orElse(false));
    }

    /** Asks the node that has just answered first, because each silent one costs a timeout. */
    private static Optional<Set<String>> readDownNodes(ClusterConnections nodes, Ring ring, CqlNode contact) {
        List<String> witnesses = ring.peers().stream()
                .sorted(Comparator.comparing(peer -> !peer.cqlEndpoint().equals(contact.endpoint())))
                .limit(MAX_WITNESSES)
                .map(Peer::address)
                .toList();
        return Optional.of(GossipView.readFromFirstReachable(witnesses, nodes))
                .filter(GossipView::isKnown)
                .map(view -> ring.addresses().stream()
                        .filter(address -> !view.liveNodes().contains(address))
                        .collect(Collectors.toSet()));
    }

    private void readCounters(
            ClusterConnections nodes,
            Ring ring,
            Set<String> datacenters,
            boolean hasTransactions,
            StepContext context) {
        HintLossSnapshot current =
                NodeHintCounts.takeSnapshot(nodes, ring.addresses(), context.now(), connections.executor());
        datacenters.forEach(UnprovenRanges.observe(context.notes(), current, ring)::recordCopyStart);
        context.notes().put(NOTE, new LastReading(context.now(), Optional.of(datacenters)));
        if (hasTransactions) {
            SeenTransactions.update(context.notes(), nodes, current.listAddresses(), connections.executor());
        }
    }
}
