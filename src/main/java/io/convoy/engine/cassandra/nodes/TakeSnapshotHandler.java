package io.convoy.engine.cassandra.nodes;

import io.convoy.common.base.DurationText;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.CassandraStep;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Predicate;

/**
 * Takes a snapshot on every node of a datacenter.
 *
 * <p>A node also lists a snapshot that was interrupted, so only the answer to the call shows that one is complete. If the
 * answer is lost, the handler takes another snapshot with a new tag. Snapshots are hard links and share their files.
 */
@Singleton
final class TakeSnapshotHandler implements StepHandler<CassandraStep.TakeSnapshot, TakeSnapshotHandler.Snapshots> {

    private static final DateTimeFormatter TAG_FORMAT =
            DateTimeFormatter.ofPattern("'convoy-'uuuuMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);

    /** The time after which a call counts as unanswered, because a machine that loses power closes no connection. */
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(10);

    private final CassandraConnections connections;
    private final Map<String, Call> calls = new ConcurrentHashMap<>();

    /** The tags of the complete snapshots, by host id. */
    record Snapshots(Map<String, String> tags) {}

    private record Call(Future<String> tag, Instant deadline) {}

    TakeSnapshotHandler(CassandraConnections connections) {
        this.connections = connections;
    }

    @Override
    public Outcome advance(CassandraStep.TakeSnapshot step, StepContext context, StepMemory<Snapshots> memory) {
        ClusterConnections cluster = connections.forCluster(context.cluster());
        List<Peer> nodes =
                Ring.readConfirmed(cluster, cluster.connectToAnyNode()).peersIn(step.datacenter());
        Map<String, String> tags =
                new TreeMap<>(memory.get().map(Snapshots::tags).orElse(Map.of()));
        Predicate<Peer> isPending = node ->
                !tags.containsKey(node.hostId()) && !StepObjections.isWaived(context, "snapshot:" + node.address());
        List<StepObjection> failures = new ArrayList<>();
        for (Peer node : nodes.stream().filter(isPending).toList()) {
            try {
                pollSnapshot(cluster, node, context).ifPresent(tag -> tags.put(node.hostId(), tag));
            } catch (UnreachableException e) {
                failures.add(StepObjection.waivable("snapshot", node.address(), String.valueOf(e.getMessage())));
            }
        }
        memory.set(new Snapshots(tags));
        if (nodes.stream().anyMatch(isPending)) {
            return StepObjections.raise(
                            CassandraCode.SNAPSHOT_MISSING,
                            context,
                            "Some nodes of " + step.datacenter()
                                    + " have taken no snapshot. Check that they run and have free disk space; Convoy tries again",
                            failures,
                            RETRY_INTERVAL)
                    .orElseGet(() -> Outcome.waiting(
                            tags.size() + " of " + nodes.size() + " nodes have a snapshot", POLL_INTERVAL));
        }
        context.notes()
                .putMeasurement(
                        "snapshots/" + step.datacenter(),
                        new Measurement(
                                "Snapshots of " + step.datacenter(),
                                context.now(),
                                "Each node confirmed its snapshot of all keyspaces over JMX. The tag has the time in UTC.",
                                List.of("node", "tag"),
                                nodes.stream()
                                        .map(node -> List.of(
                                                node.address(), tags.getOrDefault(node.hostId(), "none (waived)")))
                                        .toList(),
                                List.of("Convoy did not read the snapshots' files.")));
        return Outcome.done(tags.size() + " of " + nodes.size() + " nodes have a snapshot: "
                + String.join(", ", new TreeSet<>(tags.values())));
    }

    /** Starts or follows the node's call, and returns the tag once it has succeeded. */
    private Optional<String> pollSnapshot(ClusterConnections cluster, Peer node, StepContext context) {
        String key = context.run() + "/" + node.hostId();
        Call call = calls.computeIfAbsent(key, absent -> {
            StorageService storage = cluster.storageService(node.address());
            if (!storage.hostId().equals(node.hostId())) {
                throw new UnreachableException("Another node answers at " + node.address());
            }
            return new Call(
                    storage.startSnapshot(TAG_FORMAT.format(context.now())),
                    context.now().plus(CALL_TIMEOUT));
        });
        if (!call.tag().isDone() && context.now().isBefore(call.deadline())) {
            return Optional.empty();
        }
        calls.remove(key);
        if (!call.tag().isDone()) {
            throw new UnreachableException("The node gave no answer within " + DurationText.format(CALL_TIMEOUT));
        }
        try {
            return Optional.of(call.tag().get());
        } catch (ExecutionException e) {
            throw new UnreachableException(UnreachableException.rootCauseMessage(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
