package io.convoy.engine.cassandra.rebuild;

import io.convoy.common.base.DurationText;
import io.convoy.common.base.Texts;
import io.convoy.engine.cassandra.rebuild.TableStates.TableChange;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a rebuild has seen of dropped and truncated tables, and which keyspaces it must therefore copy again. It is
 * stored in the run's notes.
 *
 * @param begunAt when the tables were first read
 * @param checkedAt when the tables were last read
 * @param completeSince when each completely copied keyspace was first seen complete
 * @param resets the keyspaces whose copy is being deleted, by name
 * @param causes for each keyspace, the table that caused each of its resets
 * @param rows the changes for the run's report: time, table, change and consequence
 * @param gapSince present from the start of a gap in the schema freeze until the tables have been read after it
 * @param suspectTables the tables that may have got deleted rows back, until a reset has deleted those
 */
record TableChangeLog(
        Instant begunAt,
        Instant checkedAt,
        Map<String, Instant> completeSince,
        Map<String, Reset> resets,
        Map<String, List<String>> causes,
        List<List<String>> rows,
        Optional<Instant> gapSince,
        Optional<List<String>> suspectTables) {

    /** How long a node may take to record a truncation; this is Cassandra's default timeout for one. */
    static final Duration TRUNCATION_TIME = Duration.ofMinutes(1);

    private static final int MAX_ROWS = 200;
    private static final int MAX_LISTED_TABLES = 10;
    private static final String NO_RESET =
            "the operator must truncate it again or waive it, because the new nodes may have clients or the last copies of writes";

    /**
     * The deletion of one keyspace's copy.
     *
     * @param replicas the number of replicas that the keyspace gets back in the new datacenter
     * @param isCleared whether the new nodes have deleted their data, so that only the replicas are still missing
     */
    record Reset(TableChange cause, int replicas, boolean isCleared) {}

    TableChangeLog {
        completeSince = Map.copyOf(completeSince);
        resets = Collections.unmodifiableMap(new TreeMap<>(resets));
        causes = Map.copyOf(causes);
        rows = List.copyOf(rows);
    }

    static TableChangeLog startAt(Instant now) {
        return new TableChangeLog(
                now, now, Map.of(), Map.of(), Map.of(), List.of(), Optional.empty(), Optional.empty());
    }

    /**
     * Adds the changes that were found since the last check, and schedules a reset of each keyspace that they may have
     * damaged.
     *
     * @param newReplicas returns a keyspace's current number of replicas in the new datacenter, or empty if they must
     *     not be deleted
     * @param isWaived whether the operator has excluded a table from the run's checks
     */
    TableChangeLog withChanges(
            List<TableChange> changes,
            Instant now,
            Function<String, OptionalInt> newReplicas,
            Predicate<String> isWaived) {
        Map<String, Reset> nextResets = new TreeMap<>(resets);
        Map<String, List<String>> nextCauses = new HashMap<>(causes);
        List<List<String>> nextRows = new ArrayList<>(rows);
        Set<String> suspects = new TreeSet<>(listSuspectTables());
        for (TableChange change : changes) {
            Optional<String> exemption = findExemption(change, isWaived);
            OptionalInt deletable = exemption.isEmpty() ? newReplicas.apply(change.keyspace()) : OptionalInt.empty();
            if (exemption.isPresent()) {
                suspects.remove(change.table());
            } else {
                suspects.add(change.table());
            }
            if (deletable.isPresent()) {
                Reset running = nextResets.get(change.keyspace());
                int replicas = running == null ? deletable.getAsInt() : running.replicas();
                nextResets.put(change.keyspace(), new Reset(change, replicas, false));
                if (running == null) {
                    nextCauses.merge(change.keyspace(), List.of(change.table()), (earlier, latest) -> Stream.concat(
                                    earlier.stream(), latest.stream())
                            .toList());
                }
            }
            if (nextRows.size() < MAX_ROWS) {
                nextRows.add(List.of(
                        DurationText.formatInstant(now),
                        change.table(),
                        change.describeKind(),
                        exemption.orElse(
                                deletable.isEmpty()
                                        ? NO_RESET
                                        : "the keyspace is deleted on the new nodes and copied again")));
            }
        }
        return new TableChangeLog(
                begunAt,
                now,
                completeSince,
                nextResets,
                nextCauses,
                nextRows,
                gapSince,
                Optional.of(List.copyOf(suspects)));
    }

    List<String> listSuspectTables() {
        return suspectTables.orElse(List.of());
    }

    List<String> listPendingDeletions() {
        return resets.values().stream()
                .filter(reset -> !reset.isCleared())
                .map(reset -> reset.cause().keyspace())
                .toList();
    }

    /** Skips the deletion of each reset. It may have begun, so the keyspace still gets its replicas back and is copied again. */
    TableChangeLog withoutDeletions(Instant now) {
        Map<String, Reset> nextResets = new TreeMap<>(resets);
        Set<String> suspects = new TreeSet<>(listSuspectTables());
        List<List<String>> nextRows = new ArrayList<>(rows);
        resets.forEach((keyspace, reset) -> {
            if (!reset.isCleared()) {
                TableChange cause = reset.cause();
                nextResets.put(keyspace, new Reset(cause, reset.replicas(), true));
                suspects.add(cause.table());
                nextRows.add(List.of(DurationText.formatInstant(now), cause.table(), cause.describeKind(), NO_RESET));
            }
        });
        return new TableChangeLog(
                begunAt,
                checkedAt,
                completeSince,
                nextResets,
                causes,
                nextRows,
                gapSince,
                Optional.of(List.copyOf(suspects)));
    }

    /** Returns whether any truncation that the next check finds has begun after the keyspace's last stream. */
    boolean isSettled(String keyspace) {
        Instant completion = completeSince.get(keyspace);
        return completion != null && completion.plus(TRUNCATION_TIME).isBefore(checkedAt);
    }

    TableChangeLog withGapSince(Instant now) {
        return new TableChangeLog(
                begunAt, checkedAt, completeSince, resets, causes, rows, Optional.of(now), suspectTables);
    }

    /**
     * Ends a gap, and adds one row for all its changes. Such rows leave half of the table to changes that have
     * consequences.
     */
    TableChangeLog afterGap(List<TableChange> changes, Instant now) {
        List<List<String>> nextRows = new ArrayList<>(rows);
        if (!changes.isEmpty() && rows.size() < MAX_ROWS / 2) {
            nextRows.add(List.of(
                    DurationText.formatInstant(gapSince.orElse(checkedAt)) + " to " + DurationText.formatInstant(now),
                    Texts.abbreviateList(
                            changes.stream().map(TableChange::table).sorted().toList(), MAX_LISTED_TABLES),
                    "dropped or truncated",
                    "none: the copy was pausing for schema changes"));
        }
        List<String> suspects = new ArrayList<>(listSuspectTables());
        changes.forEach(change -> suspects.remove(change.table()));
        return new TableChangeLog(
                begunAt, now, completeSince, resets, causes, nextRows, Optional.empty(), Optional.of(suspects));
    }

    /** Lists the tables that have caused the resets of keyspaces that were reset more than once and are still incomplete. */
    List<String> listRepeatedCauses() {
        return causes.entrySet().stream()
                .filter(keyspace -> keyspace.getValue().size() > 1 && !completeSince.containsKey(keyspace.getKey()))
                .flatMap(keyspace -> keyspace.getValue().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns why the change needs no new copy of its keyspace, or empty if it does. */
    private Optional<String> findExemption(TableChange change, Predicate<String> isWaived) {
        if (change.kind() == TableStates.ChangeKind.DROPPED) {
            return Optional.of("streams that failed because of it are repeated");
        }
        if (isSettled(change.keyspace())) {
            return Optional.of("none: its keyspace had been copied before");
        }
        return isWaived.test(change.table()) ? Optional.of("none: the table is waived") : Optional.empty();
    }

    TableChangeLog withCompleteKeyspaces(Set<String> keyspaces, Instant now) {
        return new TableChangeLog(
                begunAt,
                checkedAt,
                keyspaces.stream()
                        .collect(Collectors.toMap(
                                keyspace -> keyspace, keyspace -> completeSince.getOrDefault(keyspace, now))),
                resets,
                causes,
                rows,
                gapSince,
                suspectTables);
    }

    /** Advances a reset by one stage: from deleting the data to restoring the replicas, and then to its end. */
    TableChangeLog withNextStage(String keyspace) {
        Map<String, Reset> nextResets = new TreeMap<>(resets);
        nextResets.computeIfPresent(
                keyspace, (name, reset) -> reset.isCleared() ? null : new Reset(reset.cause(), reset.replicas(), true));
        Map<String, Instant> stillComplete = new HashMap<>(completeSince);
        stillComplete.remove(keyspace);
        List<String> suspects = new ArrayList<>(listSuspectTables());
        if (listPendingDeletions().contains(keyspace)) {
            suspects.removeIf(table -> table.startsWith(keyspace + "."));
        }
        return new TableChangeLog(
                begunAt, checkedAt, stillComplete, nextResets, causes, rows, gapSince, Optional.of(suspects));
    }
}
