package io.convoy.cassandra.verify;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.NodeAnswers;
import io.convoy.cassandra.model.Keyspace;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Progress;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepHandler;
import io.convoy.execution.run.StepMemory;
import io.convoy.inventory.model.Plurals;
import io.convoy.plan.model.CassandraStep.FinishTransactions;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Runs Paxos repairs to finish lightweight transactions that a quorum of one datacenter accepted but that were never
 * committed, because the client got no answer. The next transaction on the same row would finish them, but only in that
 * datacenter.
 *
 * <p>The applications are down during this step, so it repairs only keyspaces in which a node has coordinated
 * transactions.
 */
@Singleton
public final class FinishTransactionsHandler
        implements StepHandler<FinishTransactions, FinishTransactionsHandler.Repairs> {

    private static final Duration SOON = Duration.ofMillis(300);

    private final CassandraConnections links;
    private final KnownCovers covers = new KnownCovers();

    /**
     * The step memory of the Paxos repairs.
     *
     * @param keyspacesWithTransactions the keyspaces that need a repair
     * @param byKeyspace the progress of each keyspace's repair
     */
    record Repairs(List<String> used, Map<String, KeyspaceRepair> byKeyspace) {
        Repairs {
            used = List.copyOf(used);
            byKeyspace = Map.copyOf(byKeyspace);
        }
    }

    public FinishTransactionsHandler(CassandraConnections links) {
        this.links = links;
    }

    @Override
    public Class<FinishTransactions> stepType() {
        return FinishTransactions.class;
    }

    @Override
    public Class<Repairs> memoryType() {
        return Repairs.class;
    }

    @Override
    public Outcome advance(FinishTransactions step, StepContext context, StepMemory<Repairs> memory) {
        ClusterLook look = ClusterLook.at(links.to(context.cluster()), covers);
        Repairs known = memory.get().orElseGet(() -> new Repairs(used(step, look), Map.of()));
        Map<String, RepairLedger> ledgers = new TreeMap<>();
        for (String name : known.used()) {
            look.keyspace(name)
                    .ifPresent(keyspace -> ledgers.put(
                            name,
                            ledger(step, look, keyspace, known.byKeyspace().get(name))));
        }
        new RepairExecution(
                        look.link(),
                        links.threads(),
                        RepairCommand.Kind.TRANSACTIONS,
                        Set.copyOf(step.datacenters()),
                        List.of())
                .advance(List.copyOf(ledgers.values()), look.live(), Integer.MAX_VALUE);
        Outcome outcome = outcome(ledgers);
        Map<String, KeyspaceRepair> after = new HashMap<>();
        ledgers.forEach((name, ledger) -> after.put(name, ledger.memory()));
        memory.set(new Repairs(known.used(), after));
        return outcome;
    }

    private static RepairLedger ledger(
            FinishTransactions step, ClusterLook look, Keyspace keyspace, @Nullable KeyspaceRepair known) {
        List<String> datacenters = step.datacenters().stream()
                .filter(datacenter -> !keyspace.replication().isPerDatacenter()
                        || keyspace.replication().replicasIn(datacenter) > 0)
                .toList();
        return look.ledger(keyspace, datacenters, look.nodes(datacenters), Optional.ofNullable(known));
    }

    /** Returns the step's keyspaces in which a live node has coordinated a transaction since it started. */
    private List<String> used(FinishTransactions step, ClusterLook look) {
        ClusterConnections link = look.link();
        return step.keyspaces().stream()
                .filter(name -> look.keyspace(name).isPresent())
                .filter(name ->
                        NodeAnswers.ask(look.live(), node -> link.jmx(node).transactions(name), links.threads())
                                .given()
                                .values()
                                .stream()
                                .anyMatch(count -> count > 0))
                .toList();
    }

    private static Outcome outcome(Map<String, RepairLedger> ledgers) {
        for (Map.Entry<String, RepairLedger> ledger : ledgers.entrySet()) {
            Optional<String> failure = ledger.getValue().failure();
            if (!ledger.getValue().isComplete() && failure.isPresent()) {
                ledger.getValue().forgive();
                return Outcome.retry("Transactions of " + ledger.getKey() + " could not be finished: " + failure.get());
            }
        }
        long ended = ledgers.values().stream().filter(RepairLedger::isComplete).count();
        if (ended == ledgers.size()) {
            return ledgers.isEmpty()
                    ? Outcome.done("No node has coordinated a lightweight transaction since it was started")
                    : Outcome.done("No lightweight transaction was left half done in "
                            + Plurals.format(ledgers.size(), "keyspace") + ": " + String.join(", ", ledgers.keySet()));
        }
        return new Outcome.Waiting(
                Progress.of(
                        "Lightweight transactions of " + ended + " of " + ledgers.size() + " keyspaces are finished",
                        (double) ended / ledgers.size(),
                        List.of()),
                SOON);
    }
}
