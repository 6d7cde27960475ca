package io.convoy.engine.kafka.offsets;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.model.RecordDigest;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.store.JsonNotes;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.Test;

class OffsetTranslatorTest {
    private static final int SEEDS = Integer.getInteger("convoy.seeds", 150);

    private final MirroredLogs logs = new MirroredLogs();

    @Test
    void offsetsAreExactDespiteMarkersAbortedRecordsIdenticalRecordsAndLostSyncs() {
        checkRandomLogs(true, (generated, random) -> {});
    }

    @Test
    void offsetsAreExactAfterRetentionInEitherCluster() {
        checkRandomLogs(true, (generated, random) -> {
            generated.source.deleteBefore(random.nextBoolean() ? 0 : random.nextLong(generated.source.end + 1));
            generated.copy.deleteBefore(random.nextBoolean() ? 0 : random.nextLong(generated.copy.end + 1));
        });
    }

    @Test
    void recordsOfProducersThatHaveMovedAreNotSkipped() {
        checkRandomLogs(true, (generated, random) -> {
            generated.copy.hasOtherProducer = true;
            IntStream.range(0, random.nextInt(300)).forEach(index -> generated.copy.append(5_000 + index, 999, index));
        });
    }

    @Test
    void afterCompactionNothingIsSkippedAndRereadsAreAnnounced() {
        checkRandomLogs(false, (generated, random) -> {
            generated.source.compactBefore(random.nextLong(generated.source.end + 1));
            generated.copy.compactBefore(random.nextLong(generated.copy.end + 1));
        });
    }

    @Test
    void anOffsetAmongCompactedRecordsIsExactUnlessAMarkerMayHaveBeenThere() {
        IntStream.range(0, 10).forEach(index -> logs.append(index, 1, index));
        logs.source.end++;
        IntStream.range(10, 20).forEach(index -> logs.append(index, index < 15 ? 1 : 2, index));
        logs.source.compactBefore(logs.source.end);

        assertThat(logs.translate(5, true)).contains(new TranslatedOffset(4, 1, false));
        assertThat(logs.translate(18, true)).contains(TranslatedOffset.exact(17));
    }

    @Test
    void aRetriedBatchIsNotTakenForItsTwin() {
        for (int seed = 0; seed < 2 * SEEDS; seed++) {
            Random random = new Random(new Random(seed).nextLong());
            MirroredLogs retried = new MirroredLogs();
            int batchEnd = 200 + random.nextInt(2, 300);
            int retryAt = batchEnd + random.nextInt(50, 450);
            Stream.of(
                            IntStream.range(0, retryAt),
                            IntStream.range(200, batchEnd),
                            IntStream.range(retryAt, retryAt + random.nextInt(500)))
                    .flatMapToInt(records -> records)
                    .forEach(index -> retried.append(index, index, index));
            retried.copy.end += retryAt - 200;
            retried.copy.isCompacted = random.nextBoolean();

            checkTranslation(retried, batchEnd, true, true, seed);
            checkTranslation(retried, random.nextInt(200, batchEnd), true, true, seed);
        }
    }

    @Test
    void aLongRetriedRunIsNotTakenForItsTwin() {
        appendWithRetry(3_000, 5_000);
        logs.copy.end += 5_000;

        checkTranslation(logs, 500, true, true, 0);
        logs.copy.isCompacted = true;
        checkTranslation(logs, 500, true, true, 0);
    }

    @Test
    void aTwinThatMirrorMakerHasNotRecordedMakesTheGroupWait() {
        appendWithRetry(200, 500);
        logs.copy.copied = 200;

        assertThat(logs.translate(200, true)).isEmpty();
    }

    @Test
    void aTwinBeforeAnOpenTransactionMakesTheGroupWait() {
        appendWithRetry(200, 500);
        logs.copy.end += 500;
        logs.copy.openTransaction = logs.copy.end++;

        assertThat(logs.translate(150, true)).isEmpty();
    }

    @Test
    void aGroupThatGoesBackDoesNotSkipToATwinThatIsNotCopiedYet() {
        for (int markers = 0; markers < 1_000; markers += 50) {
            MirroredLogs retried = new MirroredLogs();
            IntStream.range(0, 700).forEach(index -> retried.append(index, index, index));
            retried.copy.end += markers;
            IntStream.range(700, 710).forEach(index -> retried.source.append(index, index, index));
            IntStream.range(300, 710).forEach(index -> retried.source.append(index, index, index));

            for (int offset = 400; offset <= 700; offset += 50) {
                checkTranslation(retried, offset, false, true, markers);
            }
        }
    }

    @Test
    void aGroupThatGoesBackWaitsIfCompactionHasLeftOnlyTheUncopiedTwin() {
        IntStream.range(0, 10).forEach(index -> logs.append(index, index, index));
        logs.source.append(10, 10, 10);
        IntStream.range(0, 10).forEach(index -> logs.source.append(index, index, index));
        logs.source.compactBefore(logs.source.end);

        assertThat(logs.translate(10, false)).isEmpty();
    }

    private void appendWithRetry(int retried, int total) {
        IntStream.concat(IntStream.range(0, total), IntStream.range(0, retried))
                .forEach(index -> logs.append(index, index, index));
    }

    @Test
    void aGroupThatIsAheadOfMirrorMakerWaits() {
        logs.append(1, 1, 1);
        logs.source.end += 5;
        logs.source.append(2, 1, 2);

        assertThat(logs.translate(6, true)).contains(TranslatedOffset.exact(1));
        assertThat(logs.translate(7, true)).isEmpty();
    }

    @Test
    void unreadRecordsThatTheCopyHasLostAreReported() {
        IntStream.range(0, 100).forEach(index -> logs.append(index, 1, index));
        logs.copy.deleteBefore(50);

        assertThat(logs.translate(49, true)).contains(new TranslatedOffset(50, 0, true));
        assertThat(logs.translate(50, true)).contains(TranslatedOffset.exact(50));
    }

    @Test
    void aLongLagIsReadOnlyUpToTheNextOffsetSync() {
        for (int index = 0; index < 130_000; index++) {
            logs.append(Math.max(index, 20_000) / 10, 1, 1);
            logs.source.end += index % 2;
            if (index == 30_100) {
                logs.sync();
            }
        }

        assertThat(logs.translate(45_000, true)).contains(TranslatedOffset.exact(30_000));
        assertThat(logs.source.recordsRead + logs.copy.recordsRead).isLessThan(4_000);
        logs.copy.syncs.clear();
        assertThat(logs.translate(15_000, true)).contains(TranslatedOffset.exact(10_000));
    }

    @Test
    void aGroupIsRefusedIfTheDestinationsOwnRecordsLieBeforeItsOffset() {
        IntStream.range(0, 100).forEach(index -> logs.append(index, 1, index));
        logs.copy.hasOtherProducer = true;
        logs.copy.append(100, 999, 0);
        IntStream.range(100, 300).forEach(index -> logs.append(index, 1, index));

        assertThat(logs.moveGroup(Map.of(InMemoryLog.PARTITION, new OffsetAndMetadata(100)))
                        .status())
                .isEqualTo(GroupMove.Status.MOVED);
        assertThat(logs.moveGroup(Map.of(InMemoryLog.PARTITION, new OffsetAndMetadata(290)))
                        .status())
                .isEqualTo(GroupMove.Status.REFUSED);
    }

    @Test
    void aPartitionThatWasEmptyAtTheRehearsalGetsAnOffsetAlthoughARecordHasArrived() {
        RunNotes notes = JsonNotes.empty();
        EmptyPartitions.save(notes, "idle", List.of(InMemoryLog.PARTITION));
        logs.append(1, 1, 1);

        assertThat(logs.moveGroup(EmptyPartitions.addTo(Map.of(), notes, "idle"))
                        .detail())
                .contains("1 partition at exactly");
        assertThat(logs.moveGroup(EmptyPartitions.addTo(Map.of(), notes, "other"))
                        .detail())
                .contains("no offsets");
    }

    private static void checkRandomLogs(boolean isExact, BiConsumer<MirroredLogs, Random> change) {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(new Random(seed).nextLong());
            MirroredLogs generated = MirroredLogs.generate(random);
            change.accept(generated, random);
            for (boolean isForward : List.of(true, false)) {
                InMemoryLog from = isForward ? generated.source : generated.copy;
                for (long offset : List.of(from.start, from.end, random.nextLong(from.start, from.end + 1))) {
                    checkTranslation(generated, offset, isForward, isExact, seed);
                }
            }
            assertThat(generated.sample(true).difference()).as("seed %d", seed).isEmpty();
        }
    }

    private static void checkTranslation(MirroredLogs logs, long offset, boolean isForward, boolean isExact, int seed) {
        TranslatedOffset result = logs.translate(offset, isForward).orElseThrow();
        TreeMap<Long, RecordDigest> records = (isForward ? logs.copy : logs.source).records;
        Map<Long, Long> origins = isForward ? logs.sourceOffsets : logs.copyOffsets;
        Predicate<Long> wasRead = record -> origins.getOrDefault(record, Long.MAX_VALUE) < offset;
        String name = "seed " + seed + (isForward ? ", forward from " : ", back from ") + offset + " to " + result;

        assertThat(records.headMap(result.offset()).keySet().stream()
                        .filter(wasRead.negate())
                        .count())
                .as("skipped with %s", name)
                .isZero();
        assertThat(records.tailMap(result.offset()).keySet().stream()
                        .filter(wasRead)
                        .count())
                .as("reread with %s", name)
                .isLessThanOrEqualTo(result.rereads());
        if (isExact) {
            assertThat(result.rereads()).as(name).isZero();
        }
    }
}
