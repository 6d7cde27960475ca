package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.rows.SubrangeProgress;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.condition.Effect;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns the state of a datacenter comparison into a step outcome with its messages and evidence (the sentences for the
 * run's report). It performs no I/O.
 *
 * <p>The comparison first checks Merkle trees. Each <em>part</em> (a token subrange of one table) whose trees differ is
 * then compared row by row, and is <em>open</em> until its rows prove equal. A part is <em>at rest</em> if further
 * polls would learn nothing new about it, and <em>untouched</em> if its scan has not started.
 *
 * @param keyspaces the compared keyspaces that still exist
 * @param memory the progress of the comparison, as it is stored between polls
 * @param failures the reasons why the Merkle trees of some keyspaces could not be compared
 * @param comparesTrees whether the nodes can compare Merkle trees; if they cannot, every row is read
 */
record ComparisonReport(
        VerifyDatacenter step,
        List<String> keyspaces,
        ComparisonMemory memory,
        List<String> failures,
        boolean comparesTrees) {

    /** The maximum number of rows, or of repair commands, that a message lists. */
    private static final int MAX_LISTED_ROWS = 5;

    private static final Duration BUSY_POLL_INTERVAL = Duration.ofMillis(300);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration SLOW_POLL_INTERVAL = Duration.ofSeconds(5);

    /**
     * Decides whether the comparison step waits, is blocked, must be retried or is done.
     *
     * @param treesComplete whether all Merkle trees have been compared
     * @param busy whether the poll ended with work left that can continue at once
     * @param acceptanceReason the operator's reason for accepting that constantly changing rows are not compared
     * @param answerCommand the command with which an operator gives that acceptance
     */
    Outcome decideOutcome(
            boolean treesComplete, boolean busy, Optional<String> acceptanceReason, String answerCommand) {
        boolean differenceLimitReached = memory.hasReachedDifferenceLimit();
        boolean allPartsSettled = memory.openParts().values().stream()
                .allMatch(progress -> progress.isAtRest() || (differenceLimitReached && progress.isUntouched()));
        if (!allPartsSettled
                || memory.reconciliation().isPresent()
                || (failures.isEmpty() && !memory.listPartsToRepair().isEmpty())
                || isWaitingForDownNodes()
                || (!treesComplete && !differenceLimitReached && failures.isEmpty())) {
            return createWaitingOutcome(busy ? BUSY_POLL_INTERVAL : POLL_INTERVAL);
        }
        List<String> problems = describeProblems();
        if (!problems.isEmpty()) {
            return Outcome.retry(
                    describeRowsByTable(SubrangeProgress::differingKeys).isEmpty()
                            ? CassandraCode.REPLICAS_UNPROVEN
                            : CassandraCode.ROWS_DIFFER,
                    String.join(". ", problems) + ". Everything that was equal stays compared");
        }
        List<String> changingRows = describeRowsByTable(SubrangeProgress::constantlyChangingKeys);
        if (!changingRows.isEmpty() && acceptanceReason.isEmpty()) {
            return new Outcome.Blocked(
                    CassandraCode.ROWS_CHANGING,
                    "These rows change too often to tell whether they are equal: "
                            + String.join("; ", changingRows)
                            + ". Convoy keeps comparing them. Pause their writers for a"
                            + " moment, or accept that they are not compared: " + answerCommand,
                    SLOW_POLL_INTERVAL);
        }
        if (!memory.openParts().values().stream().allMatch(SubrangeProgress::ended)) {
            return new Outcome.Blocked(
                    CassandraCode.ROWS_CHANGING,
                    "So many rows change all the time that what comes behind them is not compared yet: "
                            + String.join("; ", changingRows) + ". Pause their writers for a moment",
                    SLOW_POLL_INTERVAL);
        }
        List<String> evidence = collectEvidence();
        memory.scope()
                .flatMap(ComparisonScope::losses)
                .ifPresent(losses -> evidence.add(losses + " before this comparison began"));
        memory.scope()
                .flatMap(ComparisonScope::repair)
                .ifPresent(repair -> evidence.add("Repaired before the comparison: " + repair.describe(step)));
        memory.scope().ifPresent(scope -> keyspaces.stream()
                .filter(keyspace -> scope.repairsDifferences(step, keyspace)
                        && memory.equalRows().containsKey(keyspace))
                .forEach(keyspace -> evidence.add("Ranges of " + keyspace
                        + " with differing Merkle trees were repaired before their rows were read."
                        + " That can bring back rows whose tombstones were purged")));
        changingRows.forEach(rows -> evidence.add("Not compared, because they change all the time: " + rows
                + ". Accepted: " + acceptanceReason.orElse("")));
        if (memory.scope().filter(ComparisonScope::isProvisional).isPresent()) {
            evidence.add(
                    "Not covered"
                            + (step.standstill().orElse(false) ? " outside tables with lightweight transactions" : "")
                            + ": counters, views, and hints that were lost uncounted, as in a crash. Convoy checks these before each keyspace gives up replicas");
        }
        return new Outcome.Done(evidence);
    }

    /**
     * Lists the ranges that cannot be read and the tables whose rows change too often to be compared, so that an operator can
     * choose to skip them. The list is empty if rows are known to differ or a Merkle tree comparison has failed,
     * because the step would then fail even with these tables skipped.
     */
    List<StepObjection> listUncomparableTables() {
        if (!failures.isEmpty()
                || !describeRowsByTable(SubrangeProgress::differingKeys).isEmpty()) {
            return List.of();
        }
        Map<String, Long> unreadableParts = memory.openParts().entrySet().stream()
                .filter(part -> part.getValue().isUnreadable())
                .collect(Collectors.groupingBy(part -> part.getKey().qualifiedTable(), Collectors.counting()));
        Map<String, StepObjection> objections = new TreeMap<>();
        memory.openParts().forEach((part, progress) -> {
            String table = part.qualifiedTable();
            if (progress.isUnreadable()) {
                String detail = "It cannot be read: " + progress.lastFailure();
                // A table that fails in many places has a fault of its own.
                StepObjection objection = unreadableParts.getOrDefault(table, 0L) > MAX_LISTED_ROWS
                        ? StepObjection.waivable("table", table, detail)
                        : part.withSubrange(progress.findUncompared(part.subrange()))
                                .toObjection(detail);
                objections.put(objection.name(), objection);
            } else if (!progress.constantlyChangingKeys().isEmpty()) {
                StepObjection objection =
                        StepObjection.waivable("table", table, "Some of its rows change too often to be compared");
                objections.putIfAbsent(objection.name(), objection);
            }
        });
        return List.copyOf(objections.values());
    }

    /**
     * Returns whether some token subranges could not be read and nodes are down. The step then waits instead of
     * failing, and reads the subranges again when the nodes are back.
     */
    private boolean isWaitingForDownNodes() {
        return !memory.downSince().isEmpty()
                && memory.openParts().values().stream().anyMatch(SubrangeProgress::isUnreadable);
    }

    /** Returns whether a table stays unreadable although all nodes are up, so that the operator should know now. */
    boolean hasLastingReadFailure() {
        return memory.downSince().isEmpty()
                && memory.openParts().values().stream().anyMatch(SubrangeProgress::staysUnreadable);
    }

    private List<String> describeProblems() {
        List<String> problems = new ArrayList<>();
        List<String> differingRows =
                describeRowsByTable(progress -> progress.describeDifferences(step.source(), step.datacenter()));
        if (!differingRows.isEmpty()) {
            problems.add("A quorum of " + step.datacenter() + " reads different data than a quorum of " + step.source()
                    + ", and has for 20 s or longer: " + String.join("; ", differingRows) + ". Repair them, "
                    + suggestRepairs());
        }
        memory.openParts().forEach((part, progress) -> {
            if (progress.isUnreadable()) {
                problems.add("Table " + part.keyspace() + "." + part.table() + " cannot be read behind token "
                        + Math.max(progress.token(), part.subrange().after()) + ": " + progress.lastFailure());
            }
        });
        failures.forEach(failure -> problems.add("Merkle trees could not be compared, keyspace " + failure));
        return problems;
    }

    /** Suggests a repair command for each differing partition if there are few, and a full repair otherwise. */
    private String suggestRepairs() {
        List<String> repairCommands = memory.openParts().entrySet().stream()
                .flatMap(part ->
                        part.getValue().differentTokens().map(token -> formatRepairCommand(part.getKey(), token)))
                .toList();
        return repairCommands.size() > MAX_LISTED_ROWS
                ? "nodetool repair --full KEYSPACE TABLE on every node of " + step.datacenter()
                : "on a node that has them: " + String.join("; ", repairCommands);
    }

    static String formatRepairCommand(TablePart part, long token) {
        return "nodetool repair --full -st " + (token - 1) + " -et " + token + " " + part.keyspace() + " "
                + part.table();
    }

    /**
     * Describes the rows that {@code rowSelector} picks from each subrange's progress, with one description per table.
     * Tables without such rows are left out.
     */
    private List<String> describeRowsByTable(Function<SubrangeProgress, List<String>> rowSelector) {
        Map<String, List<String>> byTable = memory.openParts().entrySet().stream()
                .collect(Collectors.groupingBy(
                        part -> part.getKey().qualifiedTable(),
                        TreeMap::new,
                        Collectors.flatMapping(
                                part -> rowSelector.apply(part.getValue()).stream(), Collectors.toList())));
        return byTable.entrySet().stream()
                .filter(table -> !table.getValue().isEmpty())
                .map(table -> describeRows(table.getKey(), table.getValue()))
                .toList();
    }

    private static String describeRows(String table, List<String> rows) {
        return rows.size() + (rows.size() == 1 ? " row of " : " rows of ") + table + ", with the "
                + (rows.size() == 1 ? "key " : "keys ")
                + String.join(", ", rows.subList(0, Math.min(MAX_LISTED_ROWS, rows.size())))
                + (rows.size() > MAX_LISTED_ROWS ? ", …" : "");
    }

    private List<String> collectEvidence() {
        return keyspaces.stream()
                .map(keyspace -> describeKeyspaceEvidence(
                        keyspace, memory.equalRows().getOrDefault(keyspace, ComparedRows.NONE)))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /**
     * States what was proved for one keyspace, including whether only a random sample was compared, or only the ranges
     * of nodes that may have missed a write since an earlier comparison.
     */
    private String describeKeyspaceEvidence(String keyspace, ComparedRows rows) {
        PartSelection selection = PartSelection.of(step, memory.scope(), keyspace);
        int comparedParts = Optional.ofNullable(memory.trees().get(keyspace))
                .map(KeyspaceRepairProgress::commandCount)
                .orElse(0);
        String previousStartText = memory.scope()
                .flatMap(ComparisonScope::previousStartedAt)
                .map(startedAt -> startedAt.truncatedTo(ChronoUnit.SECONDS).toString())
                .orElse("");
        String exception =
                memory.scope().map(ComparisonScope::nodesWithPossibleLoss).equals(selection.nodes())
                        ? ""
                        : ", except for the repaired nodes";
        if (selection.nodes().isPresent() && comparedParts == 0) {
            return (comparesTrees ? "The Merkle trees of " : "The rows of ") + keyspace
                    + " were not compared again: since " + previousStartText
                    + " no node has counted a lost hint" + exception
                    + ". This assumes that hints were not truncated, paused or switched off in between"
                    + describeSingleTables(keyspace)
                    + (rows.subranges() == 0 ? "" : ". " + rows.rows() + " rows were read again and are equal");
        }
        String scopeClause = selection
                .nodes()
                .map(nodes -> " where " + String.join(", ", new TreeSet<>(nodes))
                        + " have a replica; no hint for another node was counted as lost since " + previousStartText
                        + exception)
                .orElse("");
        String equality = comparedParts == 0 && rows.subranges() > 0
                ? rows.rows() + " rows of " + keyspace + " are equal as a quorum of each datacenter reads them"
                : describeEquality(keyspace, scopeClause, rows);
        return equality
                + describeSingleTables(keyspace)
                + selection
                        .describeCertainty(comparedParts)
                        .map(certainty -> ". " + certainty)
                        .orElse("");
    }

    private String describeSingleTables(String keyspace) {
        return describeTables(". Compared again for all nodes: ", ComparisonScope::fullyComparedTables, keyspace)
                + describeTables(
                        ". Compared only by rows, without Merkle trees: ", ComparisonScope::scannedTables, keyspace);
    }

    private String describeTables(
            String prefix, Function<ComparisonScope, Optional<Set<String>>> selector, String keyspace) {
        List<String> tables = memory.scope().flatMap(selector).orElse(Set.of()).stream()
                .filter(table -> table.startsWith(keyspace + "."))
                .sorted()
                .toList();
        return tables.isEmpty() ? "" : prefix + String.join(", ", tables);
    }

    private String describeEquality(String keyspace, String scopeClause, ComparedRows rows) {
        if (!comparesTrees) {
            return rows.rows() + " rows of " + keyspace
                    + " are equal as a quorum of each datacenter reads them, with write times and TTLs" + scopeClause
                    + ". This version of Cassandra cannot compare Merkle trees, so single replicas and tombstones were not compared";
        }
        String treesSentence = "All replicas of " + keyspace + " have equal Merkle trees" + scopeClause;
        return rows.subranges() == 0
                ? treesSentence
                : treesSentence + " but in " + formatRangeCount(rows.subranges()) + ". There, " + rows.rows()
                        + " rows of " + keyspace
                        + " are equal as a quorum of each datacenter reads them, with write times and TTLs (writes"
                        + " were under way, single replicas differ, or they are counters)";
    }

    private static String formatRangeCount(int count) {
        return count == 1 ? "1 range" : count + " ranges";
    }

    /**
     * Reports the progress so far. The Merkle trees count as the first half of the work and the row comparison as the
     * second. A repair before them counts as much as either, because a step whose fraction stands still is stalled.
     */
    private Outcome createWaitingOutcome(Duration pollDelay) {
        double treesFraction = Stream.concat(
                        keyspaces.stream(),
                        keyspaces.stream().map(TreeComparison::keyOfTables).filter(memory.trees()::containsKey))
                .mapToDouble(keyspace -> Optional.ofNullable(memory.trees().get(keyspace))
                        .map(KeyspaceRepairProgress::fractionDone)
                        .orElse(0.0))
                .average()
                .orElse(1);
        int closedParts = memory.equalRows().values().stream()
                .mapToInt(ComparedRows::subranges)
                .sum();
        double openPartsFraction = memory.openParts().entrySet().stream()
                .mapToDouble(part -> part.getValue().fractionDone(part.getKey().subrange()))
                .sum();
        double rowsFraction = closedParts + memory.openParts().size() == 0
                ? 1
                : (closedParts + openPartsFraction)
                        / (closedParts + memory.openParts().size());
        double compared = treesFraction < 1 ? treesFraction / 2 : (1 + rowsFraction) / 2;
        double fraction = memory.scope()
                .flatMap(ComparisonScope::repair)
                .map(repair -> (repair.measureProgress(step, memory.trees()) + 2 * compared) / 3)
                .orElse(compared);
        Outcome.Waiting waiting = new Outcome.Waiting(
                Progress.of(describeProgress(treesFraction), fraction, List.of()),
                memory.downSince().isEmpty() ? pollDelay : SLOW_POLL_INTERVAL);
        List<String> differingRows = describeRowsByTable(SubrangeProgress::differingKeys);
        return differingRows.isEmpty()
                ? waiting
                : waiting.addCondition(CassandraCode.ROWS_DIFFER
                        .toCondition("Different so far: " + String.join("; ", differingRows))
                        .withEffect(Effect.WAIT)
                        .withRemedy("Let the comparison end. It then names the rows that still need a repair."));
    }

    private String describeProgress(double treesFraction) {
        List<String> clauses = new ArrayList<>();
        memory.scope()
                .flatMap(ComparisonScope::repair)
                .flatMap(repair -> repair.describeProgress(step, memory.trees()))
                .ifPresent(clauses::add);
        long percent = Math.round(100 * treesFraction);
        clauses.add(
                comparesTrees
                        ? "Merkle trees of " + percent + " % of the data have been compared"
                        : percent + " % of the data has been read or is being read");
        if (!memory.openParts().isEmpty()) {
            long rows = memory.openParts().values().stream()
                            .mapToLong(SubrangeProgress::rows)
                            .sum()
                    + memory.equalRows().values().stream()
                            .mapToLong(ComparedRows::rows)
                            .sum();
            clauses.add(rows + " rows have been compared" + (comparesTrees ? " where trees differ" : "") + ", and "
                    + formatRangeCount(memory.openParts().size())
                    + (memory.openParts().size() == 1 ? " is left" : " are left"));
        }
        List<String> differingRows = describeRowsByTable(SubrangeProgress::differingKeys);
        if (!differingRows.isEmpty()) {
            clauses.add("different so far: " + String.join("; ", differingRows));
        }
        if (!memory.listPartsToRepair().isEmpty()) {
            clauses.add("Convoy repairs "
                    + formatRangeCount(memory.listPartsToRepair().size()) + " whose trees differ");
        }
        memory.reconciliation().ifPresent(repair -> clauses.add(repair.describe()));
        if (!memory.downSince().isEmpty()) {
            clauses.add("ranges on "
                    + String.join(", ", new TreeSet<>(memory.downSince().keySet()))
                    + " wait until these nodes are up");
        }
        return String.join("; ", clauses);
    }
}
