package io.convoy.engine.cassandra.verify;

import io.convoy.common.base.Texts;
import io.convoy.engine.cassandra.rows.ReplicaSample;
import io.convoy.migration.execution.notes.ImmutableNote;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.StepContext;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The sampled counts of rows that only one old replica has. Such a row is a failed write or a missed deletion, and the
 * comparison's quorum reads and repairs copy it to other replicas.
 *
 * @param samples the counts by {@code keyspace.table}
 * @param provisional the tables in which a sample without trees found no such row. They are sampled again where trees differ.
 */
record SingleReplicaRows(Map<String, ReplicaSample> samples, Optional<Set<String>> provisional)
        implements ImmutableNote {

    private static final NoteKey<SingleReplicaRows> KEY = new NoteKey<>("single-replica-rows", SingleReplicaRows.class);
    private static final int MAX_NAMED_TABLES = 5;

    SingleReplicaRows {
        samples = Collections.unmodifiableMap(new TreeMap<>(samples));
        provisional = provisional.map(tables -> Collections.unmodifiableSet(new TreeSet<>(tables)));
    }

    static SingleReplicaRows load(RunNotes notes, String datacenter) {
        return notes.find(KEY.child(datacenter)).orElse(new SingleReplicaRows(Map.of(), Optional.empty()));
    }

    void save(StepContext context, String datacenter) {
        context.notes().put(KEY.child(datacenter), this);
        context.notes()
                .putMeasurement(
                        KEY.child(datacenter).text(),
                        new Measurement(
                                "Rows that only one replica in " + datacenter + " had before the comparison",
                                context.now(),
                                "Before the first quorum read or repair of a table, Convoy read some of the ranges that trees had not proved equal, through each replica at LOCAL_ONE.",
                                List.of("table", "sampled rows", "on one replica"),
                                samples.entrySet().stream()
                                        .map(table -> List.of(
                                                table.getKey(),
                                                String.valueOf(table.getValue().rows()),
                                                String.valueOf(table.getValue().onOneReplica())))
                                        .toList(),
                                List.of(
                                        "The counts are lower bounds, and their ratio does not hold for the whole table.",
                                        "Ranges that a replica could not read, and the writes of the last minute, are left out. A slow node may have passed its read to another replica.")));
    }

    /** Returns a sentence without its full stop, or empty if no such row was found in the keyspaces. */
    Optional<String> describe(List<String> keyspaces) {
        List<String> tables = samples.entrySet().stream()
                .filter(table -> table.getValue().onOneReplica() > 0
                        && keyspaces.contains(table.getKey().split("\\.", 2)[0]))
                .sorted(Map.Entry.comparingByValue(
                        Comparator.comparingLong(ReplicaSample::onOneReplica).reversed()))
                .map(table -> table.getKey() + ": " + table.getValue().onOneReplica() + " of "
                        + table.getValue().rows())
                .toList();
        return tables.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Sampled rows were on only one old replica (" + Texts.abbreviateList(tables, MAX_NAMED_TABLES)
                                + "). They may be deleted rows, and the comparison can copy them to the other replicas");
    }
}
