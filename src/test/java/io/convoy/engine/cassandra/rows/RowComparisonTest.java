package io.convoy.engine.cassandra.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.rows.RowComparison.RowSources;
import io.convoy.engine.cassandra.rows.SimulatedReplicatedTable.RowPosition;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests hundreds of random histories in which writes reach two datacenters at different times. */
@Tag("slow")
class RowComparisonTest {

    private static final TokenSubrange RING = new TokenSubrange(Long.MIN_VALUE, Long.MAX_VALUE);
    private static final int HISTORIES = 300;
    private static final int PARTITIONS = 6;
    private static final int ROWS = 5;
    private static final RowPosition STILL = new RowPosition(PARTITIONS, 3);

    @Test
    void rowsThatOnlyChangeConcurrentlyAreNeverDifferentAndTheComparisonEnds() {
        for (int seed = 0; seed < HISTORIES; seed++) {
            History history = new History(seed);

            history.runUntilSettled(Duration.ofMinutes(5));

            assertThat(history.progress.describeDifferences("old", "new"))
                    .as("seed %s", seed)
                    .isEmpty();
            assertThat(history.progress.isEqual()
                            || history.progress.suspects().values().stream().anyMatch(SuspectRow::isConstantlyChanging))
                    .as("seed %s: %s", seed, history.progress)
                    .isTrue();
        }
    }

    @Test
    void aCellMissingOnOneSideIsFound() {
        planted((table, place) -> table.writeLeftOnly(place, "a", 77));
    }

    @Test
    void aRowMissingOnOneSideIsFound() {
        planted((table, place) -> {
            table.delete(place, "a");
            table.delete(place, "b");
            table.delete(place, "m");
            table.advanceMillis(5_000);
            table.writeLeftOnly(place, "b", 77);
        });
    }

    @Test
    void aDeletedRowThatReappearsOnOneSideIsFound() {
        planted(SimulatedReplicatedTable::deleteLeftOnly);
    }

    @Test
    void aTtlMissingOnOneSideIsFound() {
        planted((table, place) -> table.writeLeftOnlyForADay(place, "a", 5));
    }

    @Test
    void aCollectionElementMissingOnOneSideIsFound() {
        planted((table, place) -> table.writeLeftOnly(place, "m", 77));
    }

    @Test
    void aStaticColumnMissingOnOneSideIsFound() {
        planted((table, place) ->
                table.writeLeftOnly(new RowPosition(place.partition(), SimulatedReplicatedTable.STATIC_ROW), "s", 77));
    }

    private static void planted(BiConsumer<SimulatedReplicatedTable, RowPosition> difference) {
        for (int seed = 0; seed < HISTORIES / 3; seed++) {
            History history = new History(seed);
            difference.accept(history.table, STILL);
            history.pass(5_000);

            history.runUntilSettled(Duration.ofMinutes(5));

            assertThat(history.progress.describeDifferences("old", "new"))
                    .as("seed %s: %s", seed, history.progress)
                    .singleElement()
                    .asString()
                    .startsWith("0x0000000" + PARTITIONS);
        }
    }

    @Test
    void anInterruptedComparisonResumesAfterItsLastRow() {
        History history = new History(1);
        history.writes = false;
        history.pass(5_000);
        int polls = 0;
        while (!history.progress.ended()) {
            history.poll(System.nanoTime());
            polls++;
        }

        assertThat(polls).isGreaterThan(PARTITIONS * ROWS);
        assertThat(history.progress.isEqual()).isTrue();
        assertThat(history.progress.rows()).isEqualTo(PARTITIONS * ROWS + ROWS);
    }

    @Test
    void anUnreadablePageDoesNotDiscardEarlierProgress() {
        History history = new History(3);
        history.writes = false;
        history.pass(5_000);
        for (int i = 0; i < 7; i++) {
            history.poll(System.nanoTime());
        }
        SubrangeProgress before = history.progress;

        history.progress = history.comparison.advance(
                before,
                RING,
                new RowSources(new FailingSource(), new FailingSource()),
                history.table.now(),
                System.nanoTime());

        assertThat(history.progress.rows()).isEqualTo(before.rows()).isPositive();
        assertThat(history.progress.last()).isEqualTo(before.last());
        assertThat(history.progress.failures()).isEqualTo(1);
        assertThat(history.progress.lastFailure()).contains("100001 tombstones");
        history.runUntilSettled(Duration.ofMinutes(1));
        assertThat(history.progress.isEqual()).isTrue();
        assertThat(history.progress.rows()).isEqualTo(PARTITIONS * ROWS + ROWS);
    }

    @Test
    void onlyConsecutiveFailuresMakeAPartUnreadable() {
        History history = new History(4);
        history.writes = false;
        history.table.writeLeftOnly(STILL, "a", 77);
        history.pass(5_000);
        history.poll(System.nanoTime() + Duration.ofMinutes(1).toNanos());
        history.progress = history.progress.withFailure("It timed out once");

        history.poll(System.nanoTime());

        assertThat(history.progress.ended()).isTrue();
        assertThat(history.progress.suspects()).hasSize(1);
        assertThat(history.progress.failures()).isZero();
    }

    /** Every read fails. */
    private static final class FailingSource implements RowSource {

        @Override
        public Iterator<RowValues> readRows(TokenSubrange stretch, SubrangeProgress from) {
            throw new UnreachableException("Scanned over 100001 tombstones");
        }

        @Override
        public CompletionStage<Optional<RowValues>> readRow(RowKey key) {
            throw new UnreachableException("Scanned over 100001 tombstones");
        }
    }

    @Test
    void aCompletelyMissingPartIsNotReadToItsEnd() {
        History history = new History(2);
        history.writes = false;
        IntStream.range(100, 400).forEach(row -> history.table.writeLeftOnly(new RowPosition(3, row), "a", 1));
        history.pass(5_000);

        history.runUntilSettled(Duration.ofMinutes(2));

        assertThat(history.progress.describeDifferences("old", "new")).hasSizeBetween(50, 60);
        assertThat(history.progress.ended()).isFalse();
    }

    /** A table with concurrent writers, and a comparison that polls it periodically. */
    private static final class History {

        private final Random random;
        private final SimulatedReplicatedTable table;
        private final RowComparison comparison = new RowComparison(SimulatedReplicatedTable.LAYOUT, Long.MAX_VALUE);
        private SubrangeProgress progress = SubrangeProgress.notStarted();
        private boolean writes = true;

        History(int seed) {
            this.random = new Random(seed);
            this.table = new SimulatedReplicatedTable(random);
            for (int partition = 0; partition <= PARTITIONS; partition++) {
                for (int row = 0; row < ROWS; row++) {
                    for (String column : List.of("a", "b", "m")) {
                        table.write(new RowPosition(partition, row), column, 5);
                    }
                }
            }
            table.advanceMillis(10_000);
        }

        /** Advances the clock in steps of 50 ms, with a write in each step while the writers are active. */
        void pass(long millis) {
            for (long passed = 0; passed < millis; passed += 50) {
                table.advanceMillis(50);
                if (writes) {
                    write();
                }
            }
        }

        private void write() {
            RowPosition hot = new RowPosition(random.nextInt(2), random.nextInt(2));
            RowPosition any = new RowPosition(random.nextInt(PARTITIONS), random.nextInt(2 * ROWS));
            table.write(hot, random.nextBoolean() ? "a" : "b", random.nextInt(100));
            switch (random.nextInt(8)) {
                case 0 -> table.delete(any, "a");
                case 1 -> table.write(any, "m", random.nextInt(100));
                case 2 ->
                    table.write(
                            new RowPosition(any.partition(), SimulatedReplicatedTable.STATIC_ROW),
                            "s",
                            random.nextInt(100));
                default -> table.write(any, "a", random.nextInt(100));
            }
        }

        void runUntilSettled(Duration limit) {
            long end = table.now().plus(limit).toEpochMilli();
            while (table.now().toEpochMilli() < end && !(progress.isEqual() || progress.isAtRest())) {
                poll(System.nanoTime() + Duration.ofMinutes(1).toNanos());
                pass(300 + random.nextInt(3_000));
            }
        }

        void poll(long deadlineNanos) {
            progress = comparison.advance(progress, RING, table.rowSources(), table.now(), deadlineNanos);
        }
    }
}
