package io.convoy.engine.cassandra.guards;

import io.convoy.common.base.DurationText;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.StepContext;
import java.time.Instant;
import java.util.List;

/**
 * Records, for each keyspace, why it was safe to remove its replicas from a datacenter. The entries of one datacenter
 * form one table in the run's evidence report.
 */
final class ProofLog {

    private static final NoteKey<Entry> KEY = new NoteKey<>("replica-proofs", Entry.class);

    /**
     * A caveat for the run's evidence report: the kinds of write loss that Convoy cannot detect. A "mark" in this text
     * is a snapshot of the nodes' start times and lost-hint counters.
     */
    static final String HINT_ASSUMPTION =
            "The marks do not show hinted handoff or replication that was switched off and on again between two marks, or files that were lost on a running node. Hints that were truncated or whose delivery is paused may go unnoticed.";

    private ProofLog() {}

    /**
     * The justification for removing one keyspace's replicas.
     *
     * @param checked when the safety check passed
     * @param proof a sentence that states why the removal was allowed
     */
    record Entry(String keyspace, Instant checked, String proof) {}

    static void recordProof(StepContext context, ReplicaRemoval removal, String proof) {
        NoteKey<Entry> key = KEY.child(removal.leavingDatacenter());
        context.notes().put(key.child(removal.keyspace()), new Entry(removal.keyspace(), context.now(), proof));
        context.notes()
                .putMeasurement(
                        key.childPrefix(),
                        new Measurement(
                                "Proofs before " + removal.leavingDatacenter() + " gave up replicas",
                                context.now(),
                                "Immediately before each change, Convoy checked that " + removal.remainingDatacenter()
                                        + " had pulled the keyspace after the clients had left, and read every node's start time, lost hints and coordinated writes.",
                                List.of("keyspace", "checked", "proof"),
                                context.notes().findAll(key).stream()
                                        .map(entry -> List.of(
                                                entry.keyspace(),
                                                DurationText.formatInstant(entry.checked()),
                                                entry.proof()))
                                        .toList(),
                                List.of(
                                        "The counters do not show files that were lost on a running node.",
                                        "Clients are assumed to use LOCAL_ consistency levels. A write at ONE, TWO or ANY can be acknowledged by the other datacenter alone.",
                                        "Waived tables, system_distributed and system_traces get no pass.")));
    }
}
