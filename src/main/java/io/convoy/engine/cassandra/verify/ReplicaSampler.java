package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.rows.ReplicaSample;
import io.convoy.engine.cassandra.rows.RowComparison;
import io.convoy.engine.cassandra.rows.TokenSubrange;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/** Counts a table's {@link SingleReplicaRows} before the comparison first repairs it or reads it at a quorum. */
record ReplicaSampler(String datacenter, RepairClusterSnapshot snapshot, StepContext context) {

    private static final Logger LOG = Logger.getLogger(ReplicaSampler.class);
    private static final int MAX_PARTS = 8;
    private static final int ENOUGH_ROWS = 1_000;
    private static final Duration WRITES_IN_FLIGHT = Duration.ofMinutes(1);

    /**
     * Samples those tables of the keyspaces that have open parts and no count yet.
     *
     * @return whether their rows may be read now: every table has a count, and none has yet to be shown
     */
    boolean sample(Set<TablePart> parts, List<String> keyspaces, long deadlineNanos) {
        return sample(
                parts.stream()
                        .filter(part -> keyspaces.contains(part.keyspace()))
                        .toList(),
                false,
                deadlineNanos);
    }

    /** Does the same for every table of the keyspaces, because a {@link ReplicaRepair} precedes all trees. */
    boolean sampleAllTables(List<String> keyspaces, long deadlineNanos) {
        Set<String> sampled =
                SingleReplicaRows.load(context.notes(), datacenter).samples().keySet();
        return sample(
                keyspaces.stream()
                        .filter(name -> !Keyspace.isSystem(name))
                        .flatMap(name -> snapshot.findKeyspace(name).stream())
                        .flatMap(keyspace -> RepairClusterSnapshot.tableNames(keyspace)
                                .filter(table -> !sampled.contains(keyspace.name() + "." + table))
                                .flatMap(table -> TokenSubrange.WHOLE_RING.stream()
                                        .map(subrange -> new TablePart(keyspace.name(), table, subrange))))
                        .toList(),
                true,
                deadlineNanos);
    }

    private boolean sample(List<TablePart> parts, boolean isBeforeTrees, long deadlineNanos) {
        if (parts.isEmpty()) {
            return true;
        }
        SingleReplicaRows stored = SingleReplicaRows.load(context.notes(), datacenter);
        Map<String, ReplicaSample> samples = new TreeMap<>(stored.samples());
        Set<String> provisional = new TreeSet<>(stored.provisional().orElse(Set.of()));
        Predicate<String> isDue =
                table -> !samples.containsKey(table) || (!isBeforeTrees && provisional.contains(table));
        Map<String, List<TablePart>> pending = parts.stream()
                .filter(part -> isDue.test(part.qualifiedTable()) && canHaveSingleReplicaRows(part))
                .collect(Collectors.groupingBy(TablePart::qualifiedTable, TreeMap::new, Collectors.toList()));

        if (pending.isEmpty()) {
            return true;
        }
        boolean hasFoundRows = false;
        for (Map.Entry<String, List<TablePart>> table : pending.entrySet()) {
            ReplicaSample sample = sampleTable(table.getValue());
            samples.put(table.getKey(), sample);
            if (isBeforeTrees && sample.onOneReplica() == 0) {
                provisional.add(table.getKey());
            } else {
                provisional.remove(table.getKey());
            }
            hasFoundRows |= sample.onOneReplica() > 0;
            if (System.nanoTime() - deadlineNanos >= 0) {
                break;
            }
        }
        new SingleReplicaRows(samples, Optional.of(provisional)).save(context, datacenter);
        return !hasFoundRows && pending.keySet().stream().noneMatch(isDue);
    }

    private boolean canHaveSingleReplicaRows(TablePart part) {
        return !Keyspace.isSystem(part.keyspace())
                && snapshot.findKeyspace(part.keyspace())
                        .filter(keyspace -> keyspace.replication().replicasIn(datacenter) > 1)
                        .isPresent();
    }

    private ReplicaSample sampleTable(List<TablePart> parts) {
        TablePart first = parts.get(0);
        ReplicaSample sample = ReplicaSample.NONE;
        try {
            Optional<RowComparison> table = RowComparison.of(snapshot.node(), first.keyspace(), first.table());
            for (TablePart part : parts.subList(0, Math.min(MAX_PARTS, parts.size()))) {
                if (table.isPresent() && sample.rows() < ENOUGH_ROWS) {
                    sample = sample.plus(samplePart(table.get(), part));
                }
            }
        } catch (UnreachableException e) {
            // The comparison meets the same fault next, and reports it.
            LOG.debugf(e, "The sample of %s is incomplete", first.qualifiedTable());
        }
        return sample;
    }

    /** Reads only the part's last range of the ring, because the others have other replicas. */
    private ReplicaSample samplePart(RowComparison table, TablePart part) {
        Set<String> nodes = snapshot.addressesIn(List.of(datacenter));
        NavigableMap<Long, List<String>> ring = snapshot.readReplicasByEndToken(
                snapshot.findKeyspace(part.keyspace()).orElseThrow(), snapshot.selectLiveNode(nodes));
        long until = part.subrange().until();
        long after =
                Math.max(part.subrange().after(), Objects.requireNonNullElse(ring.lowerKey(until), Long.MIN_VALUE));
        List<String> replicas = ReadCoordinatorSelector.findReplicas(ring, until).stream()
                .filter(nodes::contains)
                .toList();
        return replicas.size() < 2 || !snapshot.liveNodes().containsAll(replicas)
                ? ReplicaSample.NONE
                : table.sampleReplicas(
                        new TokenSubrange(after, until),
                        replicas.stream()
                                .map(snapshot.clusterConnections()::cqlNode)
                                .toList(),
                        context.now().minus(WRITES_IN_FLIGHT));
    }
}
