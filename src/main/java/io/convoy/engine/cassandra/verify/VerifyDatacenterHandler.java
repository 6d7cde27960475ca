package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.baseline.FinishedCopies;
import io.convoy.engine.cassandra.baseline.LossEvent;
import io.convoy.engine.cassandra.baseline.LossLog;
import io.convoy.engine.cassandra.baseline.NodeHintCounts;
import io.convoy.engine.cassandra.baseline.PassLog;
import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.model.AdaptiveConcurrencyLimit;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.KubernetesAccess;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks a finished copy by its sizes and a {@link RowSample}, and records any doubt in the {@link LossLog}, which makes a pass
 * due. It repairs nothing.
 *
 * <p>Passes span datacenters and steps, so a preparation runs them before this handler. A repeated step only reports them.
 */
@Singleton
public final class VerifyDatacenterHandler implements StepHandler<VerifyDatacenter, SampleMemory> {

    private static final Duration POLL_BUDGET = Duration.ofSeconds(3);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

    private final CassandraConnections connections;

    public VerifyDatacenterHandler(CassandraConnections connections) {
        this.connections = connections;
    }

    @Override
    public Outcome advance(VerifyDatacenter step, StepContext context, StepMemory<SampleMemory> memory) {
        if (step.purpose() == VerifyDatacenter.Purpose.REPEAT) {
            return finish(
                    PassLog.load(context.notes(), WriteFlow.of(step, context.direction()))
                            .describeLatest(),
                    context);
        }
        RepairClusterSnapshot snapshot =
                RepairClusterSnapshot.read(connections.forCluster(context.cluster()), new RepairCommandCache());
        Optional<Outcome> obstacle = findObstacle(step, snapshot);
        if (obstacle.isPresent()) {
            return obstacle.get();
        }
        Optional<SampleMemory.State> stored = memory.get().flatMap(SampleMemory::sample);
        if (stored.filter(state -> context.now().isBefore(state.polledAt().plus(Duration.ofMinutes(1))))
                .isEmpty()) {
            observeLosses(snapshot, context);
        }
        if (stored.isEmpty()) {
            checkCopy(step, snapshot, context);
        }
        Set<String> outlasted = listOutlastedTables(step, snapshot, context);
        RowSample sample = new RowSample(
                step,
                snapshot,
                stored.orElseGet(() -> new SampleMemory.State("", Map.of(), Map.of(), Duration.ZERO, context.now())),
                Stream.concat(WaivedTables.list(context).stream(), outlasted.stream())
                        .collect(Collectors.toSet()),
                context.now());
        // The step ends a poll after its sample, so that its preparation sees what the sample has recorded.
        if (stored.isPresent() && sample.isComplete()) {
            return finish(
                    Stream.concat(
                                    sample.describe().stream(),
                                    outlasted.stream()
                                            .sorted()
                                            .map(
                                                    table -> "Table " + table
                                                            + " was not sampled after an outage had outlasted its gc_grace_seconds"))
                            .toList(),
                    context);
        }
        AdaptiveConcurrencyLimit limit =
                snapshot.clusterConnections().updateConcurrencyLimit(snapshot.liveNodes(), connections.executor());
        record(
                LossEvent.Cause.SAMPLE_DIFFERS,
                sample.advance(limit.concurrency(), System.nanoTime() + POLL_BUDGET.toNanos(), connections.executor()),
                step,
                context);
        memory.set(sample.toMemory());
        return objectToSurplus(sample, step, context)
                .orElseGet(() -> new Outcome.Waiting(
                        Progress.of(
                                "Convoy compares a sample of rows in " + step.datacenter() + " and " + step.source(),
                                sample.measureProgress(),
                                List.of()),
                        sample.isComplete() ? Duration.ZERO : limit.isLatencyHigh() ? RETRY_INTERVAL : POLL_INTERVAL));
    }

    private static Optional<Outcome> findObstacle(VerifyDatacenter step, RepairClusterSnapshot snapshot) {
        List<String> datacenters = List.of(step.source(), step.datacenter());
        Set<String> downNodes = snapshot.addressesIn(datacenters);
        downNodes.removeAll(snapshot.liveNodes());
        if (!downNodes.isEmpty()) {
            return Optional.of(Outcome.waiting(
                    RunCode.NODES_DOWN,
                    "The check of the copy waits until these nodes are up: " + String.join(", ", downNodes),
                    RETRY_INTERVAL));
        }
        return step.keyspaces().stream()
                .flatMap(name -> snapshot.findKeyspace(name).stream())
                .filter(keyspace -> keyspace.replication().isPerDatacenter())
                .flatMap(keyspace -> datacenters.stream()
                        .filter(datacenter -> keyspace.replication().replicasIn(datacenter) == 0)
                        .map(datacenter -> Outcome.retry(
                                CassandraCode.REPLICAS_UNPROVEN,
                                "Keyspace " + keyspace.name() + " has no replicas in " + datacenter)))
                .findFirst();
    }

    /** A quorum read repairs its replicas, so it would spread a row whose purged deletion one of them has missed. */
    private static Set<String> listOutlastedTables(
            VerifyDatacenter step, RepairClusterSnapshot snapshot, StepContext context) {
        List<LossEvent> events = LossLog.find(context.notes()).orElseThrow().events();
        return step.keyspaces().stream()
                .flatMap(name -> snapshot.findKeyspace(name).stream())
                .flatMap(keyspace -> keyspace.tables().stream()
                        .filter(table -> events.stream().anyMatch(event -> event.outlasts(table)))
                        .map(table -> keyspace.name() + "." + table.name()))
                .collect(Collectors.toSet());
    }

    private void observeLosses(RepairClusterSnapshot snapshot, StepContext context) {
        LossLog.observe(
                context.notes(),
                NodeHintCounts.takeSnapshot(
                        snapshot.clusterConnections(),
                        snapshot.ring().addresses(),
                        context.now(),
                        connections.executor()),
                snapshot.ring());
    }

    private void checkCopy(VerifyDatacenter step, RepairClusterSnapshot snapshot, StepContext context) {
        record(
                LossEvent.Cause.INCOMPLETE_COPY,
                new ReplicaSizes(WriteFlow.of(step, context.direction()), snapshot, connections.executor())
                        .listUndersizedKeyspaces(step.keyspaces()),
                step,
                context);
        if (step.purpose() == VerifyDatacenter.Purpose.AFTER_COPY
                && context.cluster()
                        .target()
                        .flatMap(MigrationTarget::access)
                        .flatMap(Access::kubernetes)
                        .filter(KubernetesAccess::standardRebuild)
                        .isPresent()) {
            record(LossEvent.Cause.STANDARD_REBUILD, step.keyspaces(), step, context);
        }
        FinishedCopies.add(context.notes(), step.datacenter(), step.keyspaces());
    }

    private static void record(
            LossEvent.Cause cause, Collection<String> keyspaces, VerifyDatacenter step, StepContext context) {
        keyspaces.forEach(keyspace -> LossLog.find(context.notes())
                .orElseThrow()
                .record(context.notes(), cause, step.datacenter(), keyspace));
    }

    private static Optional<Outcome> objectToSurplus(RowSample sample, VerifyDatacenter step, StepContext context) {
        String remedy =
                "If it was truncated or created again during its copy, save the rows that you need, then truncate or drop the table."
                        + " Otherwise single old replicas have these rows: run 'nodetool repair --full -local' for it on the nodes of "
                        + step.source() + " only."
                        + " If it is waived, it keeps those rows and gets no pass.";
        return StepObjections.raise(
                CassandraCode.ROWS_DIFFER,
                context,
                "Many sampled rows are in " + step.datacenter() + " and not in " + step.source(),
                sample.listTablesWithSurplus().stream()
                        .map(table -> StepObjection.waivable("table", table, remedy))
                        .toList(),
                RETRY_INTERVAL);
    }

    private static Outcome finish(List<String> evidence, StepContext context) {
        return new Outcome.Done(Stream.concat(
                        evidence.stream(),
                        WaivedTables.list(context).stream()
                                .map(table -> "Table " + table + " is waived: the statements above do not cover it"))
                .toList());
    }
}
