package io.convoy.engine.cassandra.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.rows.SampleSubrangeProgress;
import io.convoy.engine.cassandra.rows.SubrangeProgress;
import io.convoy.engine.cassandra.rows.TokenSubrange;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.Replication;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ComparisonReportTest {

    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    private static final TablePart PART = new TablePart("shop", "orders", new TokenSubrange(-5, 17));
    private static final KeyspaceRepairProgress ALL =
            new KeyspaceRepairProgress("ring", new RepairSize(1, 1), 3, "0 3", Map.of(), Map.of(), Optional.empty());

    @Test
    void rowsThatDifferAreNamedWithTheRepairOfTheirPart() {
        assertThat(outcome(SampleSubrangeProgress.withDifferentRow(), Optional.empty()))
                .isInstanceOfSatisfying(Outcome.Failed.class, failed -> assertThat(failed.reason())
                        .contains("1 row of shop.orders, with the key 0x0000002a (amount)")
                        .contains("nodetool repair --full -st 16 -et 17 shop orders")
                        .contains("Everything that was equal stays compared"));
    }

    @Test
    void constantlyChangingRowsAreNotDifferencesAndMayBeWaivedWithAReason() {
        assertThat(outcome(SampleSubrangeProgress.withChangingRow(), Optional.empty()))
                .isInstanceOfSatisfying(Outcome.Blocked.class, blocked -> assertThat(blocked.reason())
                        .contains("1 row of shop.orders, with the key 0x0000002a")
                        .endsWith("convoy answer shop 220-verify"));
        assertThat(outcome(SampleSubrangeProgress.withChangingRow(), Optional.of("a counter of clicks (ann)")))
                .isInstanceOfSatisfying(Outcome.Done.class, done -> assertThat(done.evidence())
                        .anyMatch(line -> line.startsWith("Not compared")
                                && line.contains("0x0000002a")
                                && line.endsWith("Accepted: a counter of clicks (ann)")));
    }

    @Test
    void waivingConstantlyChangingRowsDoesNotWaiveTheRowsAfterThem() {
        Optional<String> waived = Optional.of("counters of clicks (ann)");

        assertThat(outcome(SampleSubrangeProgress.withChangingRows(60), waived)).isInstanceOf(Outcome.Waiting.class);
        assertThat(outcome(SampleSubrangeProgress.withChangingRows(500), waived))
                .isInstanceOfSatisfying(Outcome.Blocked.class, blocked -> assertThat(blocked.reason())
                        .contains("500 rows of shop.orders", "is not compared yet"));
    }

    @Test
    void anUnreadablePartFailsOnlyWhileAllNodesAreUp() {
        SubrangeProgress unreadable = SubrangeProgress.notStarted();
        while (!unreadable.isUnreadable()) {
            unreadable = unreadable.withFailure("too few replicas");
        }
        Map<TablePart, SubrangeProgress> open = Map.of(PART, unreadable);
        ComparisonMemory down =
                new ComparisonMemory(Map.of("shop", ALL), open, Map.of(), Map.of("10.0.0.1", NOON), NOON);

        assertThat(report(down).decideOutcome(true, false, Optional.empty(), ""))
                .isInstanceOf(Outcome.Waiting.class);
        assertThat(outcome(unreadable, Optional.empty())).isInstanceOf(Outcome.Failed.class);
        assertThat(report(down).listUncomparableTables())
                .extracting(StepObjection::name)
                .containsExactly("table:shop.orders@-5:17");
        assertThat(report(down).listUncomparableTables().get(0).findWider())
                .map(StepObjection::name)
                .contains("table:shop.orders");
    }

    @Test
    void theEvidenceDistinguishesTreeComparisonsFromRowComparisons() {
        ComparisonMemory memory = new ComparisonMemory(
                Map.of("shop", ALL), Map.of(), Map.of("shop", new ComparedRows(2, 1_000)), Map.of(), NOON);

        assertThat(report(memory).decideOutcome(true, false, Optional.empty(), ""))
                .isEqualTo(Outcome.done("All replicas of shop have equal Merkle trees but in 2 ranges. There, 1000 rows"
                        + " of shop are equal as a quorum of each datacenter reads them, with write times and TTLs"
                        + " (writes were under way, single replicas differ, or they are counters)"));
    }

    @Test
    void aKeyspaceWithoutReplicasInOneDatacenterIsNotReportedAsEqual() {
        Keyspace shop = new Keyspace("shop", Replication.perDatacenter(Map.of("old", 3)), List.of());

        assertThat(DatacenterComparison.findMissingReplicas(shop, List.of("old", "new")))
                .containsExactly("shop: it has no replicas in new");
    }

    private static Outcome outcome(SubrangeProgress progress, Optional<String> waived) {
        ComparisonMemory memory =
                new ComparisonMemory(Map.of("shop", ALL), Map.of(PART, progress), Map.of(), Map.of(), NOON);
        return report(memory).decideOutcome(true, false, waived, "convoy answer shop 220-verify");
    }

    private static ComparisonReport report(ComparisonMemory memory) {
        return new ComparisonReport(
                new VerifyDatacenter("new", "old", List.of("shop")), List.of("shop"), memory, List.of(), true);
    }
}
