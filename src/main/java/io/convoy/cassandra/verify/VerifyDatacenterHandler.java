package io.convoy.cassandra.verify;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.marks.Mark;
import io.convoy.cassandra.marks.Marks;
import io.convoy.cassandra.marks.NodeCounts;
import io.convoy.cassandra.model.Allowance;
import io.convoy.cassandra.model.Keyspace;
import io.convoy.cassandra.ring.Schema;
import io.convoy.execution.guard.StepObjections;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepHandler;
import io.convoy.execution.run.StepMemory;
import io.convoy.plan.model.CassandraStep.VerifyDatacenter;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Verifies that two datacenters hold the same data, without streaming any.
 *
 * <ol>
 * <li>Cassandra's preview repair compares the Merkle trees of all replicas, one part of the ring at a time. Parts with
 * equal trees need no further check.
 * <li>Trees can differ because writes were in flight or single replicas were stale before the migration. They cannot be
 * compared at all if applications keep creating and dropping tables. Only in these parts, the rows that a quorum of
 * each datacenter returns are compared one by one.
 * </ol>
 */
@Singleton
public final class VerifyDatacenterHandler implements StepHandler<VerifyDatacenter, ComparisonMemory> {

    private static final Duration BUDGET = Duration.ofSeconds(3);

    private static final Duration TRY_AGAIN = Duration.ofSeconds(5);

    private final CassandraConnections links;
    private final Marks marks;
    private final KnownCovers covers = new KnownCovers();

    public VerifyDatacenterHandler(CassandraConnections links, Marks marks) {
        this.links = links;
        this.marks = marks;
    }

    @Override
    public Class<VerifyDatacenter> stepType() {
        return VerifyDatacenter.class;
    }

    @Override
    public Class<ComparisonMemory> memoryType() {
        return ComparisonMemory.class;
    }

    @Override
    public Outcome advance(VerifyDatacenter step, StepContext context, StepMemory<ComparisonMemory> memory) {
        ClusterLook look = ClusterLook.at(links.to(context.cluster()), covers);
        Allowance allowance = look.link().allowance(look.live(), links.threads());
        ComparisonMemory known = ComparisonMemory.of(memory, context.now());
        DatacenterComparison comparison = new DatacenterComparison(
                step,
                look,
                known.scope().isPresent() ? known : known.within(scope(step, context, look)),
                context.now(),
                links.threads());
        if (known.scope().isEmpty() && !isStandstill(step)) {
            comparison.openUnhintedCounters();
        }
        comparison.compareTrees(allowance);
        comparison.leaveOut(table -> isWaived(context, table));
        memory.set(comparison.memory());
        long deadline = System.nanoTime() + BUDGET.toNanos();
        comparison.compareRows(allowance, deadline);
        memory.set(comparison.memory());
        ComparisonReport report = new ComparisonReport(
                step,
                comparison.keyspaces().stream().map(Keyspace::name).toList(),
                comparison.memory(),
                comparison.failures());
        Outcome outcome = report.outcome(
                comparison.isComplete(),
                isBusy(comparison, deadline, allowance),
                context.confirmation(),
                "./convoy answer " + context.cluster().name() + " " + context.step());
        if (outcome instanceof Outcome.Done done) {
            keepMark(step, context, look, comparison);
            return new Outcome.Done(Stream.concat(done.evidence().stream(), describeWaivedTables(context, comparison))
                    .toList());
        }
        Optional<Outcome> objection =
                outcome instanceof Outcome.Waiting ? Optional.empty() : offerWaivers(context, outcome, report);
        if (objection.isEmpty() && outcome instanceof Outcome.Failed) {
            memory.set(comparison.memory().triedAnew());
        }
        return objection.orElse(outcome);
    }

    private static Optional<Outcome> offerWaivers(StepContext context, Outcome outcome, ComparisonReport report) {
        String summary = outcome instanceof Outcome.Blocked blocked
                ? blocked.reason()
                : "Some tables cannot be compared. Convoy keeps trying to read them";
        return StepObjections.raise(context, summary, report.listUncomparableTables(), TRY_AGAIN);
    }

    private static boolean isWaived(StepContext context, String table) {
        return StepObjections.isWaived(context, "table:" + table);
    }

    private static Stream<String> describeWaivedTables(StepContext context, DatacenterComparison comparison) {
        return comparison.keyspaces().stream()
                .flatMap(keyspace -> ClusterLook.tables(keyspace).map(table -> keyspace.name() + "." + table))
                .filter(table -> isWaived(context, table))
                .map(table -> "Table " + table + " is waived: the statements above do not cover it");
    }

    /**
     * Saves the hint-loss counters, so that a later comparison can skip what cannot have diverged. If a first
     * comparison skipped constantly changing rows, nothing is saved and the second checks them again. A repeated
     * comparison always saves.
     */
    private void keepMark(
            VerifyDatacenter step, StepContext context, ClusterLook look, DatacenterComparison comparison) {
        if (!comparison.memory().open().isEmpty() && !step.again().orElse(false)) {
            return;
        }
        Set<String> compared = new HashSet<>(step.keyspaces());
        if (isStandstill(step)) {
            comparison.keyspaces().stream()
                    .filter(keyspace -> Schema.isPartlyUnhinted(look.node(), keyspace))
                    .forEach(keyspace -> compared.remove(keyspace.name()));
        }
        comparison
                .memory()
                .scope()
                .ifPresent(scope -> marks.keep(context.cluster().name(), step.datacenter(), compared, scope.begun()));
    }

    private static boolean isStandstill(VerifyDatacenter step) {
        return step.standstill().orElse(false);
    }

    /**
     * Determines what must be compared. Data that was equal earlier is still equal if hints were kept for every write
     * that a node missed since.
     */
    private ComparisonScope scope(VerifyDatacenter step, StepContext context, ClusterLook look) {
        Mark now = NodeCounts.mark(look.link(), look.ring().addresses(), context.now(), links.threads());
        Set<String> unhinted = look.keyspaces().values().stream()
                .filter(isStandstill(step) ? Keyspace::hasShortLivedHints : Keyspace::mayLoseHints)
                .map(Keyspace::name)
                .collect(Collectors.toSet());
        return ComparisonScope.of(
                now,
                step.again()
                        .filter(again -> again)
                        .flatMap(again ->
                                marks.of(context.cluster().name(), step.datacenter(), Set.copyOf(step.keyspaces()))),
                unhinted);
    }

    /**
     * Returns whether the next poll should follow at once. If clients see high latency, a longer pause lets the nodes
     * serve them.
     */
    private static boolean isBusy(DatacenterComparison comparison, long deadlineNanos, Allowance allowance) {
        boolean more = System.nanoTime() - deadlineNanos >= 0
                || comparison.memory().open().isEmpty();
        return more && !allowance.clientsWait();
    }
}
