package io.convoy.engine.cassandra.verify;

import io.convoy.common.base.Plurals;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.TokenRangeCache;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.OwnedRange;
import io.convoy.engine.cassandra.model.RepairStatus;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StreamGate;
import io.convoy.migration.plan.model.Replication;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the full repair of a cluster's keyspaces in some or all datacenters, during one poll. A keyspace is repaired in
 * {@link RingBatch batches}, one after the other, so a node that is added in the second month costs only the current
 * batch. The commands of a batch are planned and run like those of a migration's repair step.
 */
public final class FullRepair {

    private static final RepairCommandCache COMMANDS = new RepairCommandCache();

    /** A command that reads less on each node usually ends within seconds. */
    private static final long SMALL_COMMAND_BYTES = 256L << 20;

    private final RepairClusterSnapshot snapshot;
    private final Executor executor;
    private final Optional<List<String>> limit;

    /** A batch keeps its runner for the whole poll, so that a failed command is not retried before the next poll. */
    private final Map<String, Batch> batches = new HashMap<>();

    private record Batch(RepairLedger ledger, RepairCommandRunner runner) {}

    /** The result of {@link #advance}, with the progress to store. */
    public record Result(RepairStatus status, FullRepairProgress progress) {}

    /**
     * Reads the ring, the live nodes and the schema.
     *
     * @param datacenters those whose replicas take part; empty for all
     */
    public FullRepair(ClusterConnections connections, Executor executor, Optional<List<String>> datacenters) {
        this.snapshot = RepairClusterSnapshot.read(connections, COMMANDS);
        this.executor = executor;
        this.limit = datacenters.filter(
                names -> snapshot.ring().peers().stream().anyMatch(peer -> !names.contains(peer.datacenter())));
    }

    /** Returns the datacenters that take part, or empty if the ring has no other. */
    public Optional<List<String>> limit() {
        return limit;
    }

    /** Lists the datacenters that take part and have replicas of the keyspace. */
    public Set<String> listDatacenters(String keyspace) {
        return listReplicaNodes(snapshot.findKeyspace(keyspace).orElseThrow())
                .map(Peer::datacenter)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    public Ring ring() {
        return snapshot.ring();
    }

    public List<String> listKeyspaces() {
        return snapshot.keyspaces().keySet().stream().sorted().toList();
    }

    public List<String> listTables(String keyspace) {
        return snapshot.findKeyspace(keyspace).orElseThrow().tables().stream()
                .map(table -> table.name())
                .toList();
    }

    /** Returns why the keyspace needs no repair, if that is so. */
    public Optional<String> findReasonToSkip(String name) {
        if (name.equals("system_distributed")) {
            return Optional.of("every repair writes its history there");
        }
        Optional<Keyspace> keyspace = snapshot.findKeyspace(name);
        if (keyspace.isEmpty() || keyspace.get().tables().isEmpty()) {
            if (!snapshot.hasSchemaAgreement()) {
                throw new UnreachableException("The nodes do not agree on the schema of " + name);
            }
            return Optional.of(keyspace.isEmpty() ? "it has been dropped" : "it has no tables");
        }
        return keyspace.get().replication().strategy().equals(Replication.LOCAL)
                        || listReplicatedRanges(keyspace.get()).isEmpty()
                ? Optional.of("no range has a second replica" + describeLimit())
                : Optional.empty();
    }

    /** Returns the size on one of the keyspace's replicas. The keyspace must need a repair. */
    public long estimateBytesPerNode(String name) {
        return readRanges(snapshot.findKeyspace(name).orElseThrow()).bytes();
    }

    /**
     * Polls the running commands of a keyspace that needs a repair, and starts further ones.
     *
     * @param maxRunning how many commands may run at once; with 0, the running ones end and none starts
     */
    public Result advance(String name, FullRepairProgress progress, int maxRunning, StreamGate streams, Instant now) {
        Batch batch = batches.computeIfAbsent(
                name + " " + progress.batchesDone(),
                key -> planBatch(snapshot.findKeyspace(name).orElseThrow(), progress));
        RepairLedger ledger = batch.ledger();
        batch.runner().advance(List.of(ledger), snapshot.liveNodes(), maxRunning, streams, now);
        Optional<String> failure = ledger.findFinalFailure();
        if (failure.isPresent()) {
            ledger.resetExhaustedAttempts();
        }
        FullRepairProgress next = progress.withLedger(ledger);
        return new Result(
                failure.map(reason -> new RepairStatus(RepairStatus.State.FAILED, next.fractionDone(), reason))
                        .orElseGet(() -> describe(ledger, next, maxRunning)),
                next);
    }

    private RepairStatus describe(RepairLedger ledger, FullRepairProgress progress, int maxRunning) {
        if (progress.batchesDone() == progress.batches()) {
            return new RepairStatus(
                    RepairStatus.State.DONE,
                    1,
                    "every range was repaired between all its replicas" + describeLimit() + ", in "
                            + Plurals.format(progress.commandsDone(), "command"));
        }
        Optional<Outcome.Blocked> hanging = ledger.toMemory().findHangingCommand();
        if (hanging.isPresent()) {
            return new RepairStatus(
                    RepairStatus.State.RUNNING,
                    progress.fractionDone(),
                    hanging.get().reason());
        }
        String position = "batch " + (progress.batchesDone() + 1) + " of " + progress.batches();
        List<RepairCommand> running =
                ledger.running().keySet().stream().map(ledger::commandAt).toList();
        if (ledger.isComplete() || !running.isEmpty()) {
            boolean endsSoon = running.stream().allMatch(command -> command.bytesPerNode() < SMALL_COMMAND_BYTES);
            return new RepairStatus(
                    endsSoon ? RepairStatus.State.ENDING_SOON : RepairStatus.State.RUNNING,
                    progress.fractionDone(),
                    position);
        }
        Set<String> downNodes = ledger.findRequiredDownNodes(snapshot.liveNodes());
        if (!downNodes.isEmpty()
                && ledger.listStartableCommands(snapshot.liveNodes()).isEmpty()) {
            return new RepairStatus(
                    RepairStatus.State.WAITING,
                    progress.fractionDone(),
                    "replicas are down or cut off: start or reconnect " + String.join(", ", downNodes));
        }
        if (maxRunning == 0) {
            return new RepairStatus(RepairStatus.State.IDLE, progress.fractionDone(), position);
        }
        boolean isRetrying =
                ledger.toMemory().attempts().values().stream().anyMatch(attempts -> attempts.failures() > 0);
        return new RepairStatus(
                RepairStatus.State.WAITING,
                progress.fractionDone(),
                isRetrying
                        ? "a command has failed and will be repeated"
                        : "no command could be started: check the nodes' JMX");
    }

    private Batch planBatch(Keyspace keyspace, FullRepairProgress progress) {
        RingBatch batch = new RingBatch(progress.batchesDone(), progress.batches());
        Set<String> nodes = listAddresses();
        RepairLedger ledger = new LedgerPlanner(snapshot, keyspace, nodes, nodes, Optional.of(batch))
                .plan(
                        listReplicatedRanges(keyspace),
                        () -> RepairClusterSnapshot.estimateRepairSize(
                                keyspace.tables().size(), readRanges(keyspace), selectReplica(keyspace)),
                        progress.batch());
        Set<String> datacenters = listDatacenters(keyspace.name());
        return new Batch(
                ledger,
                new RepairCommandRunner(
                        snapshot.clusterConnections(), executor, RepairCommand.Kind.REPAIR, datacenters, List.of()));
    }

    private List<OwnedRange> listReplicatedRanges(Keyspace keyspace) {
        if (listReplicaNodes(keyspace).findAny().isEmpty()) {
            return List.of();
        }
        List<OwnedRange> ranges = readRanges(keyspace).ranges();
        Set<String> unknown = RepairClusterSnapshot.findUnknownReplicas(
                readRanges(keyspace).replicas(), snapshot.ring().addresses());
        if (!unknown.isEmpty()) {
            throw new UnreachableException(
                    "The nodes do not agree whether " + String.join(", ", unknown) + " belong to the ring");
        }
        if (ranges.isEmpty()) {
            throw new UnreachableException(selectReplica(keyspace) + " reports no token ranges for " + keyspace.name());
        }
        Set<String> nodes = listAddresses();
        return ranges.stream()
                .filter(range ->
                        range.replicas().stream().filter(nodes::contains).count() > 1)
                .toList();
    }

    private TokenRangeCache.CachedRanges readRanges(Keyspace keyspace) {
        return snapshot.readRanges(keyspace, selectReplica(keyspace));
    }

    private String selectReplica(Keyspace keyspace) {
        return listReplicaNodes(keyspace)
                .map(Peer::address)
                .filter(snapshot.liveNodes()::contains)
                .min(Comparator.naturalOrder())
                .orElseThrow(() -> new UnreachableException("No replica of " + keyspace.name() + " is up"));
    }

    private String describeLimit() {
        return limit.map(names -> " in " + String.join(", ", names)).orElse("");
    }

    private Set<String> listAddresses() {
        return listParticipants().map(Peer::address).collect(Collectors.toSet());
    }

    private Stream<Peer> listParticipants() {
        return snapshot.ring().peers().stream()
                .filter(peer -> limit.isEmpty() || limit.get().contains(peer.datacenter()));
    }

    private Stream<Peer> listReplicaNodes(Keyspace keyspace) {
        return listParticipants()
                .filter(peer -> !keyspace.replication().isPerDatacenter()
                        || keyspace.replication().replicasIn(peer.datacenter()) > 0);
    }
}
