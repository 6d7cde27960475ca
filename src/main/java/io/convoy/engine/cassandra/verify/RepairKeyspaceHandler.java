package io.convoy.engine.cassandra.verify;

import io.convoy.common.base.Plurals;
import io.convoy.engine.cassandra.baseline.NodeHintCounts;
import io.convoy.engine.cassandra.baseline.RepairBaseline;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.TokenRange;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.migration.plan.model.Replication;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Runs a full repair of every range of a keyspace between the replicas in the step's datacenters. The repair is split
 * into commands for some ranges each, and the <em>ledger</em> tracks which of them are pending, running or completed.
 *
 * <p>For a SimpleStrategy keyspace, it also stores a <em>baseline</em> with the run: the nodes' hint counters from the
 * start of the repair. They show later whether a replica may have missed a write since.
 */
@Singleton
public final class RepairKeyspaceHandler implements StepHandler<RepairKeyspace, KeyspaceRepairProgress> {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration DOWN_NODE_POLL_INTERVAL = Duration.ofSeconds(5);

    private final CassandraConnections connections;
    private final Predicate<TokenRange> isSelected;
    private final RepairCommandCache commandCache = new RepairCommandCache();

    @Inject
    public RepairKeyspaceHandler(CassandraConnections connections) {
        this(connections, range -> true);
    }

    private RepairKeyspaceHandler(CassandraConnections connections, Predicate<TokenRange> isSelected) {
        this.isSelected = isSelected;
        this.connections = connections;
    }

    @Override
    public Outcome advance(RepairKeyspace step, StepContext context, StepMemory<KeyspaceRepairProgress> memory) {
        return advance(step, List.of(), context, memory);
    }

    /** Returns a handler for one poll that repairs only these ranges. They must be the same for as long as it has memory. */
    public StepHandler<RepairKeyspace, KeyspaceRepairProgress> restrictTo(Predicate<TokenRange> ranges) {
        return new RepairKeyspaceHandler(connections, ranges);
    }

    /** Advances the repair of the given tables only; an empty list means all tables. */
    Outcome advance(
            RepairKeyspace step, List<String> tables, StepContext context, StepMemory<KeyspaceRepairProgress> memory) {

        RepairClusterSnapshot snapshot =
                RepairClusterSnapshot.read(connections.forCluster(context.cluster()), commandCache);
        Optional<Keyspace> keyspace = snapshot.findKeyspace(step.keyspace());
        if (keyspace.isEmpty()) {
            return Outcome.giveUp("There is no keyspace " + step.keyspace() + " any more: plan again");
        }
        List<String> datacenters = step.datacenters().stream()
                .filter(datacenter -> !keyspace.get().replication().isPerDatacenter()
                        || keyspace.get().replication().replicasIn(datacenter) > 0)
                .toList();
        if (step.coordinator().isPresent() && !datacenters.equals(step.datacenters())) {
            return Outcome.waiting(
                    "k8ssandra-operator has not replicated " + step.keyspace() + " to all of "
                            + String.join(", ", step.datacenters()) + " yet",
                    DOWN_NODE_POLL_INTERVAL);
        }
        Set<String> coordinators =
                snapshot.addressesIn(step.coordinator().map(List::of).orElse(datacenters));
        RepairLedger ledger =
                snapshot.createLedger(keyspace.get(), datacenters, coordinators, isSelected, memory.get());
        boolean recordsBaseline =
                tables.isEmpty() && keyspace.get().replication().strategy().equals(Replication.SIMPLE);
        if (recordsBaseline && memory.get().isEmpty()) {
            RepairBaseline.recordStart(
                    context.notes(),
                    step.keyspace(),
                    NodeHintCounts.takeSnapshot(
                            snapshot.clusterConnections(),
                            snapshot.ring().addresses(),
                            context.now(),
                            connections.executor()));
        }
        new RepairCommandRunner(
                        snapshot.clusterConnections(),
                        connections.executor(),
                        RepairCommand.Kind.REPAIR,
                        Set.copyOf(datacenters),
                        tables)
                .advance(List.of(ledger), snapshot.liveNodes(), Integer.MAX_VALUE, context.streams(), context.now());
        memory.set(ledger.toMemory());
        RepairPeriod.recordPoll(
                context.notes(), step.keyspace(), !ledger.running().isEmpty(), context.now());
        if (recordsBaseline && ledger.isComplete()) {
            RepairBaseline.recordCompletion(context.notes(), step.keyspace());
        }
        return decideOutcome(step, ledger, snapshot.liveNodes(), memory);
    }

    private static Outcome decideOutcome(
            RepairKeyspace step,
            RepairLedger ledger,
            Set<String> liveNodes,
            StepMemory<KeyspaceRepairProgress> memory) {
        int commandCount = ledger.commands().size();
        if (ledger.isComplete()) {
            return Outcome.done(
                    "Full repair of " + Plurals.format(ledger.countRanges(), "range") + " of " + step.keyspace()
                            + " in " + String.join(", ", step.datacenters()) + " succeeded in "
                            + Plurals.format(commandCount, "command"));
        }
        Optional<String> failure = ledger.findFinalFailure();
        if (failure.isPresent()) {
            ledger.resetExhaustedAttempts();
            memory.set(ledger.toMemory());
            return Outcome.retry("Repair of " + step.keyspace() + " failed: " + failure.get());
        }
        Optional<Outcome.Blocked> hanging = ledger.toMemory().findHangingCommand();
        if (hanging.isPresent()) {
            return hanging.get();
        }
        Set<String> downNodes = ledger.running().isEmpty() ? ledger.findRequiredDownNodes(liveNodes) : Set.of();
        if (!downNodes.isEmpty()) {
            return Outcome.waiting(
                    "Repair of " + step.keyspace() + " waits for " + String.join(", ", downNodes)
                            + ": without all replicas the result would prove nothing",
                    DOWN_NODE_POLL_INTERVAL);
        }
        int completedCount = ledger.toMemory().countCompleted();
        Progress progress = Progress.of(
                "Repair of " + step.keyspace() + ": " + completedCount + " of " + commandCount + " commands have ended",
                (double) completedCount / commandCount,
                ledger.describeCoordinators());
        return new Outcome.Waiting(progress, POLL_INTERVAL);
    }
}
