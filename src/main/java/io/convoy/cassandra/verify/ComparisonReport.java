package io.convoy.cassandra.verify;

import io.convoy.cassandra.rows.StretchProgress;
import io.convoy.execution.notes.StepObjection;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Progress;
import io.convoy.plan.model.CassandraStep.VerifyDatacenter;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Turns the state of a datacenter comparison into a step outcome with its messages and evidence. It performs no I/O.
 *
 * @param keyspaces the compared keyspaces that still exist
 * @param failures the reasons why the Merkle trees of some keyspaces could not be compared
 */
record ComparisonReport(VerifyDatacenter step, List<String> keyspaces, ComparisonMemory memory, List<String> failures) {

    /** The maximum number of rows, or of repair commands, that a message lists. */
    private static final int TOLD = 5;

    private static final Duration SOON = Duration.ofMillis(300);
    private static final Duration LATER = Duration.ofSeconds(1);
    private static final Duration WHEN_NODES_ARE_DOWN = Duration.ofSeconds(5);

    /**
     * Decides the outcome of the poll.
     *
     * @param treesComplete whether all Merkle trees have been compared
     * @param busy whether the poll ended with work left that can continue at once
     * @param acceptanceReason the operator's reason for accepting that constantly changing rows are not compared
     * @param answerCommand the command with which an operator gives that acceptance
     */
    Outcome outcome(boolean complete, boolean busy, Optional<String> waived, String ask) {
        boolean enough = memory.isEnough();
        boolean atRest = memory.open().values().stream()
                .allMatch(progress -> progress.isAtRest() || (enough && progress.isUntouched()));
        if (!atRest || missesNodes() || (!complete && !enough && failures.isEmpty())) {
            return waiting(busy ? SOON : LATER);
        }
        List<String> wrong = wrong();
        if (!wrong.isEmpty()) {
            return Outcome.retry(String.join(". ", wrong) + ". Everything that was equal stays compared");
        }
        List<String> restless = told(StretchProgress::restless);
        if (!restless.isEmpty() && waived.isEmpty()) {
            return new Outcome.Blocked(
                    "These rows change too often to tell whether they are equal: "
                            + String.join("; ", restless) + ". Convoy keeps comparing them. Pause their writers for a"
                            + " moment, or accept that they are not compared: " + ask,
                    WHEN_NODES_ARE_DOWN);
        }
        if (!memory.open().values().stream().allMatch(StretchProgress::ended)) {
            return new Outcome.Blocked(
                    "So many rows change all the time that what comes behind them is not compared yet: "
                            + String.join("; ", restless) + ". Pause their writers for a moment",
                    WHEN_NODES_ARE_DOWN);
        }
        List<String> evidence = evidence();
        restless.forEach(rows -> evidence.add(
                "Not compared, because they change all the time: " + rows + ". Accepted: " + waived.orElse("")));
        return new Outcome.Done(evidence);
    }

    /**
     * Lists the tables that an operator may waive. The list is empty while rows are known to differ or tree comparisons
     * have failed.
     */
    List<StepObjection> listUncomparableTables() {
        if (!failures.isEmpty() || !told(StretchProgress::different).isEmpty()) {
            return List.of();
        }
        Map<String, String> reasons = new TreeMap<>();
        memory.open().forEach((part, progress) -> {
            if (progress.isUnreadable()) {
                reasons.put(part.qualifiedTable(), "It cannot be read: " + progress.trouble());
            } else if (!progress.restless().isEmpty()) {
                reasons.putIfAbsent(part.qualifiedTable(), "Some of its rows change too often to be compared");
            }
        });
        return reasons.entrySet().stream()
                .map(table -> StepObjection.waivable("table", table.getKey(), table.getValue()))
                .toList();
    }

    /** Returns whether parts are unreadable while nodes are down. Such parts are read again when the nodes are back. */
    private boolean missesNodes() {
        return !memory.absent().isEmpty() && memory.open().values().stream().anyMatch(StretchProgress::isUnreadable);
    }

    private List<String> wrong() {
        List<String> wrong = new ArrayList<>();
        List<String> different = told(StretchProgress::different);
        if (!different.isEmpty()) {
            wrong.add("A quorum of " + step.datacenter() + " reads different data than a quorum of " + step.source()
                    + ", and has for 20 s or longer: " + String.join("; ", different) + ". Repair them, " + repairs());
        }
        memory.open().forEach((part, progress) -> {
            if (progress.isUnreadable()) {
                wrong.add("Table " + part.keyspace() + "." + part.table() + " cannot be read behind token "
                        + Math.max(progress.token(), part.stretch().after()) + ": " + progress.trouble());
            }
        });
        failures.forEach(failure -> wrong.add("Merkle trees could not be compared, keyspace " + failure));
        return wrong;
    }

    /** Suggests a repair command for each differing partition if there are few, and a full repair otherwise. */
    private String repairs() {
        List<String> repairs = memory.open().entrySet().stream()
                .flatMap(part -> part.getValue().differentTokens().map(token -> repair(part.getKey(), token)))
                .toList();
        return repairs.size() > TOLD
                ? "nodetool repair --full KEYSPACE TABLE on every node of " + step.datacenter()
                : "on a node that has them: " + String.join("; ", repairs);
    }

    private static String repair(TablePart part, long token) {
        return "nodetool repair --full -st " + (token - 1) + " -et " + token + " " + part.keyspace() + " "
                + part.table();
    }

    /** Returns one description for each table that has any of the selected rows. */
    private List<String> told(Function<StretchProgress, List<String>> rows) {
        Map<String, List<String>> byTable = memory.open().entrySet().stream()
                .collect(Collectors.groupingBy(
                        part -> part.getKey().qualifiedTable(),
                        TreeMap::new,
                        Collectors.flatMapping(part -> rows.apply(part.getValue()).stream(), Collectors.toList())));
        return byTable.entrySet().stream()
                .filter(table -> !table.getValue().isEmpty())
                .map(table -> told(table.getKey(), table.getValue()))
                .toList();
    }

    private static String told(String table, List<String> rows) {
        return rows.size() + (rows.size() == 1 ? " row of " : " rows of ") + table + ", with the "
                + (rows.size() == 1 ? "key " : "keys ")
                + String.join(", ", rows.subList(0, Math.min(TOLD, rows.size())))
                + (rows.size() > TOLD ? ", …" : "");
    }

    private List<String> evidence() {
        return keyspaces.stream()
                .map(keyspace -> evidence(keyspace, memory.equal().getOrDefault(keyspace, ComparedRows.NONE)))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private String evidence(String keyspace, ComparedRows rows) {
        PartChoice choice = PartChoice.of(step, memory.scope(), keyspace);
        int parts = Optional.ofNullable(memory.trees().get(keyspace))
                .map(KeyspaceRepair::commands)
                .orElse(0);
        String since = memory.scope()
                .flatMap(ComparisonScope::since)
                .map(at -> at.truncatedTo(ChronoUnit.SECONDS).toString())
                .orElse("");
        if (choice.nodes().isPresent() && parts == 0) {
            return "The Merkle trees of " + keyspace + " were not compared again: since " + since
                    + " no node was restarted or has counted a lost hint. This assumes that hints were not truncated, paused or switched off in between"
                    + (rows.stretches() == 0
                            ? ""
                            : ". Its counters were read again: " + rows.rows() + " rows are equal");
        }
        String where = choice.nodes()
                .map(nodes -> " where " + String.join(", ", new TreeSet<>(nodes))
                        + " have a replica; no hint for another node was counted as lost since " + since)
                .orElse("");
        return evidence(keyspace, where, rows)
                + choice.certainty(parts).map(words -> ". " + words).orElse("");
    }

    private static String evidence(String keyspace, String where, ComparedRows rows) {
        String trees = "All replicas of " + keyspace + " have equal Merkle trees" + where;
        return rows.stretches() == 0
                ? trees
                : trees + " but in " + ranges(rows.stretches()) + ". There, " + rows.rows() + " rows of " + keyspace
                        + " are equal as a quorum of each datacenter reads them, with write times and TTLs (writes"
                        + " were under way, single replicas differ, or they are counters)";
    }

    private static String ranges(int count) {
        return count == 1 ? "1 range" : count + " ranges";
    }

    private Outcome waiting(Duration pause) {
        double trees = keyspaces.stream()
                .mapToDouble(keyspace -> Optional.ofNullable(memory.trees().get(keyspace))
                        .map(KeyspaceRepair::share)
                        .orElse(0.0))
                .average()
                .orElse(1);
        int closed = memory.equal().values().stream()
                .mapToInt(ComparedRows::stretches)
                .sum();
        double read = memory.open().entrySet().stream()
                .mapToDouble(part -> part.getValue().share(part.getKey().stretch()))
                .sum();
        double rows = closed + memory.open().size() == 0
                ? 1
                : (closed + read) / (closed + memory.open().size());
        return new Outcome.Waiting(
                Progress.of(detail(trees), trees < 1 ? trees / 2 : (1 + rows) / 2, List.of()),
                memory.absent().isEmpty() ? pause : WHEN_NODES_ARE_DOWN);
    }

    private String detail(double trees) {
        List<String> parts = new ArrayList<>();
        parts.add("Merkle trees of " + Math.round(100 * trees) + " % of the data have been compared");
        if (!memory.open().isEmpty()) {
            long rows = memory.open().values().stream()
                            .mapToLong(StretchProgress::rows)
                            .sum()
                    + memory.equal().values().stream()
                            .mapToLong(ComparedRows::rows)
                            .sum();
            parts.add(rows + " rows have been compared where trees differ, and "
                    + ranges(memory.open().size()) + " are left");
        }
        List<String> different = told(StretchProgress::different);
        if (!different.isEmpty()) {
            parts.add("different so far: " + String.join("; ", different));
        }
        if (!memory.absent().isEmpty()) {
            parts.add("ranges on "
                    + String.join(", ", new TreeSet<>(memory.absent().keySet()))
                    + " wait until these nodes are up");
        }
        return String.join("; ", parts);
    }
}
