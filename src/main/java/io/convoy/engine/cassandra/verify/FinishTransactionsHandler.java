package io.convoy.engine.cassandra.verify;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.convoy.common.base.Plurals;
import io.convoy.engine.cassandra.baseline.SeenTransactions;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.execution.run.StreamGate;
import io.convoy.migration.plan.model.CassandraStep.FinishTransactions;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs Paxos repairs to finish lightweight transactions that a quorum of one datacenter accepted but that were never
 * committed, because the client got no answer. The next transaction on the same row would finish them, but only in that
 * datacenter.
 *
 * <p>The applications are down during this step, so it repairs only the tables that have had transactions. A Paxos
 * repair reads no table data, so its commands do not depend on the tables' sizes, and many run at once. The step is
 * also safe while clients run, which lets their gate rehearse it.
 */
@Singleton
public final class FinishTransactionsHandler
        implements StepHandler<FinishTransactions, FinishTransactionsHandler.PaxosRepairMemory> {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

    private static final Duration POLL_BUDGET = Duration.ofSeconds(3);

    private static final int MAX_RUNNING_COMMANDS = 128;

    /** Splits a repair only by its number of replica sets. */
    private static final RepairSize WITHOUT_DATA = new RepairSize(0, 1);

    private final CassandraConnections connections;
    private final RepairCommandCache commandCache = new RepairCommandCache();

    /**
     * The state of the Paxos repairs that the step stores between polls.
     *
     * @param keyspacesWithTransactions the keyspaces in which lightweight transactions ran, and which therefore need a
     *     repair
     * @param byKeyspace the progress of each keyspace's repair
     * @param scansByHostId the progress of each node's {@link PaxosScan}, on versions without a Paxos repair
     * @param tablesByKeyspace the tables to repair; empty in the memory of older releases
     */
    public record PaxosRepairMemory(
            @JsonProperty("used") List<String> keyspacesWithTransactions,
            Map<String, KeyspaceRepairProgress> byKeyspace,
            Optional<Map<String, PaxosScan.Position>> scansByHostId,
            Optional<Map<String, Set<String>>> tablesByKeyspace) {
        public PaxosRepairMemory {
            keyspacesWithTransactions = List.copyOf(keyspacesWithTransactions);
            byKeyspace = Map.copyOf(byKeyspace);
        }
    }

    public FinishTransactionsHandler(CassandraConnections connections) {
        this.connections = connections;
    }

    @Override
    public Outcome advance(FinishTransactions step, StepContext context, StepMemory<PaxosRepairMemory> memory) {
        RepairClusterSnapshot snapshot =
                RepairClusterSnapshot.read(connections.forCluster(context.cluster()), commandCache);
        if (!snapshot.has(NodeFeature.PAXOS_REPAIR)) {
            return advanceScans(step, snapshot, memory);
        }
        Map<String, Set<String>> usedTables = memory.get()
                .flatMap(PaxosRepairMemory::tablesByKeyspace)
                .orElseGet(() -> SeenTransactions.update(
                                context.notes(),
                                snapshot.clusterConnections(),
                                snapshot.liveNodes(),
                                connections.executor())
                        .groupByKeyspace());
        Map<String, KeyspaceRepairProgress> stored =
                memory.get().map(PaxosRepairMemory::byKeyspace).orElse(Map.of());
        int running = stored.values().stream()
                .mapToInt(progress -> progress.running().size())
                .sum();
        Map<String, RepairLedger> ledgers = new TreeMap<>();
        for (String name : step.keyspaces()) {
            List<String> tables = snapshot.findKeyspace(name).stream()
                    .flatMap(RepairClusterSnapshot::tableNames)
                    .filter(usedTables.getOrDefault(name, Set.of())::contains)
                    .toList();
            if (!tables.isEmpty()) {
                RepairLedger ledger =
                        createLedger(step, snapshot, snapshot.findKeyspace(name).orElseThrow(), stored.get(name));
                running -= ledger.running().size();
                new RepairCommandRunner(
                                snapshot.clusterConnections(),
                                connections.executor(),
                                RepairCommand.Kind.TRANSACTIONS,
                                Set.copyOf(step.datacenters()),
                                tables)
                        .advance(
                                List.of(ledger),
                                snapshot.liveNodes(),
                                MAX_RUNNING_COMMANDS - running,
                                StreamGate.CLOSED,
                                context.now());
                running += ledger.running().size();
                ledgers.put(name, ledger);
            }
        }
        Outcome outcome = decideOutcome(ledgers);
        Map<String, KeyspaceRepairProgress> repairsByKeyspace = new HashMap<>();
        ledgers.forEach((name, ledger) -> repairsByKeyspace.put(name, ledger.toMemory()));
        memory.set(new PaxosRepairMemory(
                List.copyOf(ledgers.keySet()), repairsByKeyspace, Optional.empty(), Optional.of(usedTables)));
        return outcome;
    }

    private Outcome advanceScans(
            FinishTransactions step, RepairClusterSnapshot snapshot, StepMemory<PaxosRepairMemory> memory) {
        Map<String, PaxosScan.Position> positions = new HashMap<>(
                memory.get().flatMap(PaxosRepairMemory::scansByHostId).orElse(Map.of()));
        Function<String, String> hostIdOf =
                address -> snapshot.ring().findPeer(address).orElseThrow().hostId();
        Function<String, PaxosScan.Position> positionOf =
                address -> positions.getOrDefault(hostIdOf.apply(address), PaxosScan.Position.START);
        Set<String> nodes = snapshot.addressesIn(step.datacenters());
        long deadline = System.nanoTime() + POLL_BUDGET.toNanos();
        NodeResponses<PaxosScan.Position> responses = NodeResponses.queryAll(
                nodes.stream()
                        .filter(address -> !positionOf.apply(address).ended())
                        .toList(),
                address -> new PaxosScan(snapshot.clusterConnections().cqlNode(address), step.keyspaces())
                        .advance(positionOf.apply(address), deadline),
                connections.executor());
        responses.results().forEach((address, position) -> positions.put(hostIdOf.apply(address), position));
        memory.set(new PaxosRepairMemory(List.of(), Map.of(), Optional.of(positions), Optional.empty()));
        long endedCount =
                nodes.stream().map(positionOf).filter(PaxosScan.Position::ended).count();
        if (endedCount < nodes.size()) {
            return Outcome.waiting(
                    "Lightweight transactions are finished on " + endedCount + " of "
                            + Plurals.format(nodes.size(), "node")
                            + responses.failures().values().stream()
                                    .map(failure -> "; " + failure)
                                    .collect(Collectors.joining()),
                    responses.failures().isEmpty() ? POLL_INTERVAL : POLL_BUDGET);
        }
        long readPartitions = nodes.stream()
                .map(positionOf)
                .mapToLong(PaxosScan.Position::readPartitions)
                .sum();
        return Outcome.done("This version of Cassandra has no Paxos repair. Convoy scanned system.paxos on "
                + Plurals.format(nodes.size(), "node") + " and settled "
                + Plurals.format(readPartitions, "uncommitted proposal") + " with reads at LOCAL_SERIAL");
    }

    private static RepairLedger createLedger(
            FinishTransactions step,
            RepairClusterSnapshot snapshot,
            Keyspace keyspace,
            @Nullable KeyspaceRepairProgress stored) {
        List<String> datacenters = step.datacenters().stream()
                .filter(datacenter -> !keyspace.replication().isPerDatacenter()
                        || keyspace.replication().replicasIn(datacenter) > 0)
                .toList();
        Set<String> nodes = snapshot.addressesIn(datacenters);
        return new LedgerPlanner(snapshot, keyspace, nodes, nodes, Optional.empty())
                .plan(
                        snapshot.readAgreedRanges(keyspace, snapshot.selectLiveNode(nodes))
                                .ranges(),
                        () -> WITHOUT_DATA,
                        Optional.ofNullable(stored));
    }

    private static Outcome decideOutcome(Map<String, RepairLedger> ledgers) {
        for (Map.Entry<String, RepairLedger> ledger : ledgers.entrySet()) {
            Optional<String> failure = ledger.getValue().findFinalFailure();
            if (!ledger.getValue().isComplete() && failure.isPresent()) {
                ledger.getValue().resetExhaustedAttempts();
                return Outcome.retry("Transactions of " + ledger.getKey() + " could not be finished: " + failure.get());
            }
        }
        long completedCount =
                ledgers.values().stream().filter(RepairLedger::isComplete).count();
        if (completedCount == ledgers.size()) {
            return ledgers.isEmpty()
                    ? Outcome.done("No node has coordinated a lightweight transaction since it was started")
                    : Outcome.done("No lightweight transaction was left half done in "
                            + Plurals.format(ledgers.size(), "keyspace") + ": " + String.join(", ", ledgers.keySet()));
        }
        return new Outcome.Waiting(
                Progress.of(
                        "Lightweight transactions of " + completedCount + " of " + ledgers.size()
                                + " keyspaces are finished",
                        ledgers.values().stream()
                                .mapToDouble(ledger -> ledger.toMemory().fractionDone())
                                .average()
                                .orElse(1),
                        ledgers.values().stream()
                                .flatMap(ledger -> ledger.describeCoordinators().stream())
                                .distinct()
                                .toList()),
                POLL_INTERVAL);
    }
}
