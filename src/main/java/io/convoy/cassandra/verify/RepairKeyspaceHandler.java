package io.convoy.cassandra.verify;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.marks.NodeCounts;
import io.convoy.cassandra.marks.RepairMark;
import io.convoy.cassandra.model.Keyspace;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Progress;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepHandler;
import io.convoy.execution.run.StepMemory;
import io.convoy.inventory.model.Plurals;
import io.convoy.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.plan.model.Replication;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Runs a full repair of every range of a keyspace between the replicas in the step's datacenters. */
@Singleton
public final class RepairKeyspaceHandler implements StepHandler<RepairKeyspace, KeyspaceRepair> {

    private static final Duration LOOK_AGAIN = Duration.ofMillis(500);
    private static final Duration LOOK_LATER = Duration.ofSeconds(5);

    private final CassandraConnections links;
    private final KnownCovers covers = new KnownCovers();

    public RepairKeyspaceHandler(CassandraConnections links) {
        this.links = links;
    }

    @Override
    public Class<RepairKeyspace> stepType() {
        return RepairKeyspace.class;
    }

    @Override
    public Class<KeyspaceRepair> memoryType() {
        return KeyspaceRepair.class;
    }

    @Override
    public Outcome advance(RepairKeyspace step, StepContext context, StepMemory<KeyspaceRepair> memory) {
        return advance(step, List.of(), context, memory);
    }

    /** Advances the repair of the given tables only; an empty list means all tables. */
    Outcome advance(RepairKeyspace step, List<String> tables, StepContext context, StepMemory<KeyspaceRepair> memory) {
        ClusterLook look = ClusterLook.at(links.to(context.cluster()), covers);
        Optional<Keyspace> keyspace = look.keyspace(step.keyspace());
        if (keyspace.isEmpty()) {
            return Outcome.giveUp("There is no keyspace " + step.keyspace() + " any more: plan again");
        }
        List<String> datacenters = step.datacenters().stream()
                .filter(datacenter -> !keyspace.get().replication().isPerDatacenter()
                        || keyspace.get().replication().replicasIn(datacenter) > 0)
                .toList();
        RepairLedger ledger = look.ledger(keyspace.get(), datacenters, look.nodes(datacenters), memory.get());
        boolean isMarked =
                tables.isEmpty() && keyspace.get().replication().strategy().equals(Replication.SIMPLE);
        if (isMarked && memory.get().isEmpty()) {
            RepairMark.begin(
                    context.notes(),
                    step.keyspace(),
                    NodeCounts.mark(look.link(), look.ring().addresses(), context.now(), links.threads()));
        }
        new RepairExecution(look.link(), links.threads(), RepairCommand.Kind.REPAIR, Set.copyOf(datacenters), tables)
                .advance(List.of(ledger), look.live(), Integer.MAX_VALUE);
        memory.set(ledger.memory());
        if (isMarked && ledger.isComplete()) {
            RepairMark.complete(context.notes(), step.keyspace());
        }
        return outcome(step, ledger, look.live(), memory);
    }

    private static Outcome outcome(
            RepairKeyspace step, RepairLedger ledger, Set<String> live, StepMemory<KeyspaceRepair> memory) {
        int commands = ledger.commands().size();
        if (ledger.isComplete()) {
            return Outcome.done("Full repair of " + Plurals.format(ledger.ranges(), "range") + " of " + step.keyspace()
                    + " in " + String.join(", ", step.datacenters()) + " succeeded in "
                    + Plurals.format(commands, "command"));
        }
        Optional<String> failure = ledger.failure();
        if (failure.isPresent()) {
            ledger.forgive();
            memory.set(ledger.memory());
            return Outcome.retry("Repair of " + step.keyspace() + " failed: " + failure.get());
        }
        Set<String> missing = ledger.missing(live);
        if (ledger.running().isEmpty() && !missing.isEmpty()) {
            return Outcome.waiting(
                    "Repair of " + step.keyspace() + " waits for " + String.join(", ", missing)
                            + ": without all replicas the result would prove nothing",
                    LOOK_LATER);
        }
        int ended = ledger.memory().count();
        Progress progress = Progress.of(
                "Repair of " + step.keyspace() + ": " + ended + " of " + commands + " commands have ended",
                (double) ended / commands,
                List.of());
        return new Outcome.Waiting(progress, LOOK_AGAIN);
    }
}
