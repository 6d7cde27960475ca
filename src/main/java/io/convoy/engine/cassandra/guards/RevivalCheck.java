package io.convoy.engine.cassandra.guards;

import io.convoy.engine.cassandra.baseline.FinishedCopies;
import io.convoy.engine.cassandra.baseline.LossEvent;
import io.convoy.engine.cassandra.baseline.LossLog;
import io.convoy.engine.cassandra.baseline.Pass;
import io.convoy.engine.cassandra.baseline.PassLog;
import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.rebuild.TableReset;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.verify.WaivedTables;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the tables in which a pass, or a move of clients, can bring deleted rows back. A pull cannot carry a deletion whose
 * tombstones were purged, and undoes it if its source has missed it. A new datacenter that never had clients copies such a
 * table again. In every other case a person decides.
 */
record RevivalCheck(GuardClusterAccess clusterAccess, Ring ring, WriteFlow flow, StepContext context) {

    private static final NoteKey<Question> QUESTION_KEY = new NoteKey<>("truncation-question", Question.class);

    /** When a rollback first found truncated tables in a keyspace. A later truncation is the operator's answer. */
    record Question(Instant at) {}

    Optional<Outcome> check(List<Keyspace> keyspaces, boolean isPulling) {
        boolean isRollback = context.direction() == Direction.BACK;
        LossLog log = LossLog.find(context.notes()).orElseThrow();
        Set<String> waived = WaivedTables.list(context);
        List<StepObjection> objections = new ArrayList<>();
        for (Keyspace keyspace : keyspaces) {
            if (keyspace.isSystem() || (isRollback && !isPulling)) {
                continue;
            }
            List<String> outlasted = listOutlasted(keyspace, log, isPulling).stream()
                    .filter(table -> !waived.contains(keyspace.name() + "." + table)
                            && !StepObjections.isOverruled(context, toObjection(keyspace, table)))
                    .toList();
            if (!isRollback
                    && !outlasted.isEmpty()
                    && clusterAccess.startTableReset(flow, keyspace, outlasted, context)) {
                return Optional.of(
                        Outcome.waiting("Tables of " + keyspace.name() + " are copied again", Duration.ZERO));
            }
            outlasted.forEach(table -> objections.add(toObjection(keyspace, table)));
            Optional<Outcome> truncations = isRollback ? objectToTruncations(keyspace) : Optional.empty();
            if (truncations.isPresent()) {
                return truncations;
            }
        }
        return StepObjections.raise(
                CassandraCode.DELETIONS_MISSED,
                context,
                "Deleted rows can come back in " + flow.destination() + ", because no pass can carry a purged deletion",
                objections,
                ClientCutover.POLL_INTERVAL);
    }

    private StepObjection toObjection(Keyspace keyspace, String table) {
        return StepObjection.waivable(
                "deleted-rows",
                keyspace.name() + "." + table,
                "A replica may have missed deletions for longer than gc_grace_seconds. If this is waived, those rows can come back in "
                        + flow.destination() + ".");
    }

    private List<String> listOutlasted(Keyspace keyspace, LossLog log, boolean isPulling) {
        Instant copyStart = log.findCopyStart(flow, keyspace.name());
        // Before that, a source's stale rows only reach its own copy, as they do in the rebuild.
        boolean canUndoDeletions = isPulling
                && (context.direction() == Direction.BACK || log.hasWrittenAfter(flow.destination(), Instant.MIN));
        List<LossEvent> events = log.events().stream()
                .filter(event -> event.at().isAfter(copyStart))
                .toList();
        List<LossEvent> outages = events.stream()
                .filter(event -> event.datacenter().equals(flow.destination())
                        || (canUndoDeletions && event.datacenter().equals(flow.origin())))
                .filter(event -> !event.outage().isZero())
                .toList();
        Duration unrepairedFor = context.direction() == Direction.BACK
                ? measureUnrepairedTime(keyspace, events, copyStart)
                : Duration.ZERO;
        Map<String, Instant> resetAt = TableReset.listTimes(context.notes(), flow.destination());
        return keyspace.tables().stream()
                .filter(table -> unrepairedFor.compareTo(Duration.ofSeconds(table.gcGraceSeconds())) > 0
                        || outages.stream()
                                .anyMatch(event -> event.outlasts(table)
                                        && event.at()
                                                .isAfter(resetAt.getOrDefault(
                                                        keyspace.name() + "." + table.name(), Instant.MIN))))
                .map(Keyspace.Table::name)
                .toList();
    }

    /** Returns the longest time for which a replica may have lacked a deletion: until a pass before the cutover, or else until now. */
    private Duration measureUnrepairedTime(Keyspace keyspace, List<LossEvent> events, Instant copyStart) {
        List<Pass.Result> forwardPasses = PassLog.load(
                        context.notes(),
                        new WriteFlow(/* origin= */ flow.destination(), /* destination= */ flow.origin()))
                .passes()
                .stream()
                .filter(pass -> pass.keyspace().equals(keyspace.name()) && pass.coversKeyspace() && !pass.isLast())
                .flatMap(pass -> pass.result().stream())
                .toList();
        return events.stream()
                .filter(event ->
                        event.cause() != LossEvent.Cause.OUTAGE && event.cause() != LossEvent.Cause.SAMPLE_DIFFERS)
                .map(event -> Duration.between(
                        Collections.max(List.of(event.findEarliestLoss(), copyStart)),
                        forwardPasses.stream()
                                .filter(pass -> !pass.startedAt().isBefore(event.at()))
                                .map(Pass.Result::endedAt)
                                .findFirst()
                                .orElse(context.now())))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** An interrupted copy has not checked for truncations, and its late streams may have brought truncated rows. */
    private Optional<Outcome> objectToTruncations(Keyspace keyspace) {
        if (FinishedCopies.list(context.notes(), flow.origin()).contains(keyspace.name())) {
            return Optional.empty();
        }
        List<Peer> nodes = ring.peersIn(flow.origin());
        Set<String> tables = new TreeSet<>(
                clusterAccess.listTruncatedTables(context.cluster(), keyspace.name(), nodes, Instant.EPOCH));
        if (!tables.isEmpty()) {
            NoteKey<Question> key = QUESTION_KEY.child(flow.origin(), keyspace.name());
            Question question = context.notes().find(key).orElseGet(() -> new Question(context.now()));
            context.notes().put(key, question);
            tables.removeAll(
                    clusterAccess.listTruncatedTables(context.cluster(), keyspace.name(), nodes, question.at()));
        }
        String remedy = "It was truncated, and its copy may have been interrupted, so " + flow.origin()
                + " may have deleted rows. Do not repair it."
                + " Waive it to keep it as it is in " + flow.destination() + ", without the writes that only "
                + flow.origin() + " has."
                + " Or save the rows that you need, then truncate or drop the table.";
        return StepObjections.raise(
                CassandraCode.ROWS_MAY_HAVE_RETURNED,
                context,
                "A pass could bring truncated rows back to " + flow.destination(),
                tables.stream()
                        .map(table -> StepObjection.waivable("table", keyspace.name() + "." + table, remedy))
                        .toList(),
                ClientCutover.POLL_INTERVAL);
    }
}
