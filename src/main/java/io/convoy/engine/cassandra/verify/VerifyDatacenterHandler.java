package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.baseline.ComparisonBaselines;
import io.convoy.engine.cassandra.baseline.HintLossSnapshot;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.model.AdaptiveConcurrencyLimit;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.Incident;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Verifies that two datacenters hold the same data.
 *
 * <ol>
 * <li>Cassandra's preview repair compares the Merkle trees of all replicas, one part of the ring at a time. Parts with
 * equal trees need no further check.
 * <li>In every other part, the rows that a quorum of each datacenter returns are compared one by one. Trees can differ
 * merely because writes were in flight or single replicas were stale before the migration. Trees cannot be compared at
 * all if applications keep creating and dropping tables, or on Cassandra 3.11.
 * <li>Partitions whose rows differ go to the {@link PartitionReconciler}. What still differs then fails the step.
 * </ol>
 *
 * <p>A part is <em>open</em> until its rows prove equal. A step with {@code again} set repeats an earlier comparison.
 * The <em>baseline</em> holds the nodes' counters of lost hints at the start of that earlier comparison. A table is
 * <em>waived</em> if an operator has agreed to leave it out.
 */
@Singleton
public final class VerifyDatacenterHandler implements StepHandler<VerifyDatacenter, ComparisonMemory> {

    private static final String TABLE_PREFIX = "table:";
    private static final Duration POLL_BUDGET = Duration.ofSeconds(3);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

    private final CassandraConnections connections;
    private final ComparisonBaselines baselines;

    private final RepairCommandCache commandCache = new RepairCommandCache();

    public VerifyDatacenterHandler(CassandraConnections connections, ComparisonBaselines baselines) {
        this.connections = connections;
        this.baselines = baselines;
    }

    @Override
    public Outcome advance(VerifyDatacenter step, StepContext context, StepMemory<ComparisonMemory> memory) {
        RepairClusterSnapshot snapshot =
                RepairClusterSnapshot.read(connections.forCluster(context.cluster()), commandCache);
        ComparisonScopes scopes = new ComparisonScopes(step, context, snapshot, baselines, connections.executor());
        ComparisonMemory stored = ComparisonMemory.load(memory, context.now());
        if (stored.scope().isEmpty()) {
            HintLossSnapshot counters = scopes.readCounters();
            Optional<String> obstacle = scopes.findObstacle(counters);
            if (obstacle.isPresent()) {
                return Outcome.waiting(obstacle.get(), RETRY_INTERVAL);
            }
            stored = stored.withScope(scopes.determine(counters));
        }
        ComparisonScope scope = stored.scope().orElseThrow();
        AdaptiveConcurrencyLimit concurrencyLimit =
                snapshot.clusterConnections().updateConcurrencyLimit(snapshot.liveNodes(), connections.executor());
        DatacenterComparison comparison =
                new DatacenterComparison(step, snapshot, stored, context.now(), connections.executor());

        comparison.compareTrees(concurrencyLimit);
        comparison.skipTables(table -> isWaived(context, table));
        memory.set(comparison.toMemory());
        long deadline = System.nanoTime() + POLL_BUDGET.toNanos();
        CopyTrust trust = new CopyTrust(step, scope, scopes, context);
        ReplicaSampler sampler = new ReplicaSampler(step.source(), snapshot, context);
        if (sampler.sample(comparison.toMemory().openParts().keySet(), trust.listUncompared(), deadline)) {
            comparison.compareRows(concurrencyLimit, deadline);
        }
        memory.set(comparison.toMemory());
        OldInconsistencies.add(comparison.reconciledRows(), context);
        if (step.standstill().orElse(false)) {
            context.streams().skipGaps();
        }
        if (!comparison.areReplicasRepaired()) {
            boolean isCountShown = sampler.sampleAllTables(trust.listUncompared(), deadline);
            comparison.repairReplicas(
                    isCountShown ? concurrencyLimit.concurrency() : 0,
                    context.streams(),
                    listWaivedTables(context)::contains);
        }
        if (sampler.sample(Set.copyOf(comparison.toMemory().listPartsToRepair()), trust.listUncompared(), deadline)) {
            comparison.repairDifferences(
                    concurrencyLimit.concurrency(), context.streams(), table -> isWaived(context, table));
        }
        comparison.reconcilePartitions(concurrencyLimit.concurrency(), context.notes(), context.streams(), trust);
        comparison.skipWaivedRanges(context);
        memory.set(comparison.toMemory());
        ComparisonReport report = new ComparisonReport(
                step,
                comparison.existingKeyspaces().stream().map(Keyspace::name).toList(),
                comparison.toMemory(),
                comparison.failures(),
                snapshot.has(NodeFeature.PREVIEW_REPAIR));
        Outcome outcome = report.decideOutcome(
                comparison.isComplete(),
                canContinueAtOnce(comparison, deadline, concurrencyLimit),
                context.confirmation(),
                "convoy answer " + context.cluster().name() + " " + context.step());
        SingleReplicaRows singleReplicaRows = SingleReplicaRows.load(context.notes(), step.source());
        Optional<String> sampled = singleReplicaRows.describe(trust.listUncompared());
        if (sampled.isPresent() && outcome instanceof Outcome.Waiting waiting) {
            outcome = waiting.withProgress(waiting.progress().prependDetail(sampled.get()));
        }
        if (outcome instanceof Outcome.Done done) {
            scopes.recordSuccess(scope, comparison.toMemory().openParts().keySet());
            List<String> evidence = new ArrayList<>(done.evidence());
            describeWaivedTables(context, comparison).forEach(evidence::add);
            OldInconsistencies.load(context.notes()).describe().ifPresent(evidence::add);
            singleReplicaRows.describe(step.keyspaces()).ifPresent(evidence::add);
            step.keyspaces()
                    .forEach(keyspace -> evidence.addAll(ComparisonRemarks.describe(context.notes(), keyspace)));
            trust.recordPassedComparison();
            return new Outcome.Done(evidence);
        }
        if (outcome instanceof Outcome.Failed failed) {
            Optional<Outcome> truncation = objectToRepair(
                    trust.listTruncatedTables(comparison.toMemory().openParts()), step, context);
            if (truncation.isPresent()) {
                return truncation.get();
            }
            if (trust.hasSampleFoundLoss(comparison.toMemory().openParts())) {
                memory.set(ComparisonMemory.startAt(context.now()).withScope(scope.withoutSampling()));
                return Outcome.waiting(
                        "Rows of the sample differ after a possible loss of writes, so the comparison starts again without sampling",
                        RETRY_INTERVAL);
            }
            Incident.recordOnce(
                    context.notes(),
                    "The comparison in step " + context.step() + " failed: " + failed.reason(),
                    context.now());
        }
        Optional<Outcome> objection = outcome instanceof Outcome.Waiting && !report.hasLastingReadFailure()
                ? Optional.empty()
                : offerWaivers(context, outcome, report);
        if (objection.isEmpty() && outcome instanceof Outcome.Failed) {
            memory.set(comparison.toMemory().resetForRetry(stored.lastPolledAt()));
        }
        return objection.orElse(outcome);
    }

    /**
     * Returns an outcome that lets the operator exclude the tables that cannot be compared, or empty if there are no
     * such tables.
     */
    private static Optional<Outcome> offerWaivers(StepContext context, Outcome outcome, ComparisonReport report) {
        String summary = outcome instanceof Outcome.Blocked blocked
                ? blocked.reason()
                : "Some tables cannot be compared. Convoy keeps trying to read them";
        return StepObjections.raise(
                CassandraCode.TABLES_UNCOMPARABLE, context, summary, report.listUncomparableTables(), RETRY_INTERVAL);
    }

    /** Replaces the advice to repair these tables, which would copy their truncated rows to the old nodes. */
    private static Optional<Outcome> objectToRepair(
            List<String> truncatedTables, VerifyDatacenter step, StepContext context) {
        String remedy = "It was truncated after its copy began, so " + step.datacenter()
                + " may have deleted rows. Do not repair it."
                + " Waive it to keep it as it is in " + step.source() + ", without the writes that only "
                + step.datacenter() + " has."
                + " Or save the rows that you need, then truncate or drop the table.";
        return StepObjections.raise(
                CassandraCode.ROWS_MAY_HAVE_RETURNED,
                context,
                "Truncated tables differ between the datacenters",
                truncatedTables.stream()
                        .map(table -> StepObjection.waivable("table", table, remedy))
                        .toList(),
                RETRY_INTERVAL);
    }

    /** Reads the waivers at once, because a query for each table would be repeated in every poll. */
    private static Set<String> listWaivedTables(StepContext context) {
        return Stream.concat(
                        Waiver.listIn(context.notes()).stream()
                                .map(waiver -> waiver.objection().name()),
                        context.cluster().target().stream().flatMap(target -> target.waivers().keySet().stream()))
                .filter(name -> name.startsWith(TABLE_PREFIX))
                .map(name -> name.substring(TABLE_PREFIX.length()))
                .collect(Collectors.toSet());
    }

    private static boolean isWaived(StepContext context, String table) {
        return StepObjections.isWaived(context, TABLE_PREFIX + table);
    }

    private static Stream<String> describeWaivedTables(StepContext context, DatacenterComparison comparison) {
        return comparison.existingKeyspaces().stream()
                .flatMap(keyspace ->
                        RepairClusterSnapshot.tableNames(keyspace).map(table -> keyspace.name() + "." + table))
                .filter(table -> isWaived(context, table))
                .map(table -> "Table " + table + " is waived: the statements above do not cover it");
    }

    /** Estimates how long the comparison would take if it began now. The result is zero if nothing is in its scope. */
    public Duration estimateRemaining(VerifyDatacenter step, StepContext context) {
        RepairClusterSnapshot snapshot =
                RepairClusterSnapshot.read(connections.forCluster(context.cluster()), commandCache);
        ComparisonScopes scopes = new ComparisonScopes(step, context, snapshot, baselines, connections.executor());
        HintLossSnapshot counters = scopes.readCounters();
        scopes.findObstacle(counters).ifPresent(obstacle -> {
            throw new UnreachableException(obstacle);
        });
        return ComparisonEstimate.of(step, scopes.determine(counters), snapshot);
    }

    /**
     * Returns whether the next poll should follow at once. It should not while client latency is high, so that the
     * nodes get a pause from the comparison's reads.
     */
    private static boolean canContinueAtOnce(
            DatacenterComparison comparison, long deadlineNanos, AdaptiveConcurrencyLimit concurrencyLimit) {
        boolean hasMoreWork = System.nanoTime() - deadlineNanos >= 0
                || comparison.toMemory().openParts().isEmpty();
        return hasMoreWork && !concurrencyLimit.isLatencyHigh();
    }
}
