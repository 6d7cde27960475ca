package io.convoy.engine.cassandra.rebuild;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.rebuild.TableStates.ChangeKind;
import io.convoy.engine.cassandra.rebuild.TableStates.NodeTruncations;
import io.convoy.engine.cassandra.rebuild.TableStates.TableChange;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TableChangesTest {

    private static final long START_MILLIS = 1_000;
    private static final Instant START = Instant.parse("2026-11-20T12:00:00Z");
    private static final TableChange TRUNCATION = new TableChange("shop.orders", ChangeKind.TRUNCATED);
    private static final TableStates FIRST = states(Map.of("shop.orders", "a"), Map.of("a", 500L));

    @Test
    void aTruncationThatOneNodeHasRecordedIsFoundOnce() {
        TableStates later = TableStates.of(
                Map.of("shop.orders", "a"),
                List.of(
                        new NodeTruncations(Map.of("a", 500L), 3_000),
                        new NodeTruncations(Map.of("a", 2_000L), 3_000)));

        assertThat(FIRST.listChanges(later)).containsExactly(TRUNCATION);
        assertThat(FIRST.mergedWith(later).mergedWith(FIRST).listChanges(later)).isEmpty();
    }

    @Test
    void anOldTruncationOnANodeThatDidNotAnswerAtFirstAndANewTableAreNoChanges() {
        assertThat(FIRST.listChanges(states(Map.of("shop.orders", "a", "shop.carts", "b"), Map.of("a", 510L))))
                .isEmpty();
    }

    @Test
    void aTableThatComesBackWasCreatedAgainEvenWithItsOldId() {
        TableStates withoutTable = states(Map.of(), Map.of());
        TableChange recreation = new TableChange("shop.orders", ChangeKind.RECREATED);

        assertThat(FIRST.listChanges(withoutTable)).containsExactly(new TableChange("shop.orders", ChangeKind.DROPPED));
        assertThat(FIRST.mergedWith(withoutTable).listChanges(withoutTable)).isEmpty();
        assertThat(FIRST.mergedWith(withoutTable).listChanges(FIRST)).containsExactly(recreation);
        assertThat(FIRST.listChanges(states(Map.of("shop.orders", "b"), Map.of())))
                .containsExactly(recreation);
    }

    @Test
    void aSecondTruncationStartsTheResetOverAndKeepsTheNumberOfReplicas() {
        TableChangeLog cleared =
                addChange(TableChangeLog.startAt(START), TRUNCATION, 3).withNextStage("shop");

        assertThat(addChange(cleared, TRUNCATION, 0).resets())
                .containsEntry("shop", new TableChangeLog.Reset(TRUNCATION, 3, false));
        assertThat(cleared.withNextStage("shop").resets()).isEmpty();
    }

    @Test
    void aTableIsNamedFromItsKeyspacesSecondResetUntilTheCopyIsComplete() {
        TableChangeLog first = addChange(addChange(TableChangeLog.startAt(START), TRUNCATION, 3), TRUNCATION, 0)
                .withNextStage("shop")
                .withNextStage("shop");
        TableChangeLog second = addChange(first, TRUNCATION, 3);

        assertThat(first.listRepeatedCauses()).isEmpty();
        assertThat(second.listRepeatedCauses()).containsExactly("shop.orders");
        assertThat(second.withCompleteKeyspaces(Set.of("shop"), START).listRepeatedCauses())
                .isEmpty();
    }

    @Test
    void aTruncationNeedsNoNewCopyOnlyIfItCameWellAfterTheKeyspaceWasComplete() {
        TableChangeLog complete = TableChangeLog.startAt(START).withCompleteKeyspaces(Set.of("shop"), START);

        assertThat(addChange(checkedAfter(complete, 30), TRUNCATION, 3).resets())
                .containsOnlyKeys("shop");
        assertThat(addChange(checkedAfter(complete, 90), TRUNCATION, 3).resets())
                .isEmpty();
    }

    @Test
    void aDropAndAWaivedTableAreReportedWithoutANewCopy() {
        TableChangeLog log = TableChangeLog.startAt(START)
                .withChanges(
                        List.of(TRUNCATION, new TableChange("shop.carts", ChangeKind.DROPPED)),
                        START,
                        keyspace -> OptionalInt.of(3),
                        "shop.orders"::equals);

        assertThat(log.resets()).isEmpty();
        assertThat(log.rows()).extracting(row -> row.get(1)).containsExactly("shop.orders", "shop.carts");
    }

    @Test
    void aTableStaysSuspectUntilItIsTruncatedWhileNothingStreams() {
        TableChangeLog log = TableChangeLog.startAt(START)
                .withChanges(List.of(TRUNCATION), START, keyspace -> OptionalInt.empty(), table -> false)
                .withCompleteKeyspaces(Set.of("shop"), START);
        TableChangeLog tooEarly = log.withChanges(
                List.of(TRUNCATION), START.plusSeconds(61), keyspace -> OptionalInt.empty(), table -> false);

        assertThat(tooEarly.resets()).isEmpty();
        assertThat(tooEarly.listSuspectTables()).containsExactly(TRUNCATION.table());
        assertThat(tooEarly.withChanges(
                                List.of(TRUNCATION),
                                START.plusSeconds(71),
                                keyspace -> OptionalInt.empty(),
                                table -> false)
                        .listSuspectTables())
                .isEmpty();
        assertThat(log.afterGap(List.of(TRUNCATION), START).listSuspectTables()).isEmpty();
    }

    @Test
    void aCancelledResetOnlyGivesTheReplicasBack() {
        TableChangeLog log = TableChangeLog.startAt(START)
                .withChanges(List.of(TRUNCATION), START, keyspace -> OptionalInt.of(3), table -> false)
                .withoutDeletions(START);

        assertThat(log.resets()).containsEntry("shop", new TableChangeLog.Reset(TRUNCATION, 3, true));
        assertThat(log.listSuspectTables()).containsExactly(TRUNCATION.table());
    }

    @Test
    void everyTruncatedTableStaysSuspectUntilItsCopyIsDeleted() {
        TableChangeLog log = addChange(
                addChange(TableChangeLog.startAt(START), TRUNCATION, 3),
                new TableChange("shop.carts", ChangeKind.TRUNCATED),
                3);

        assertThat(log.withoutDeletions(START).withNextStage("shop").listSuspectTables())
                .containsExactly("shop.carts", "shop.orders");
        assertThat(log.withNextStage("shop").listSuspectTables()).isEmpty();
    }

    private static TableChangeLog checkedAfter(TableChangeLog log, long seconds) {
        return log.withChanges(List.of(), START.plusSeconds(seconds), keyspace -> OptionalInt.of(3), table -> false);
    }

    private static TableChangeLog addChange(TableChangeLog log, TableChange change, int replicas) {
        return log.withChanges(
                List.of(change), START.plusSeconds(3_600), keyspace -> OptionalInt.of(replicas), table -> false);
    }

    private static TableStates states(Map<String, String> ids, Map<String, Long> truncations) {
        return TableStates.of(ids, List.of(new NodeTruncations(truncations, START_MILLIS)));
    }
}
