package io.convoy.engine.kafka.offsets;

import io.convoy.engine.kafka.model.LogRange;
import io.convoy.engine.kafka.model.RecordDigest;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Looks for the first record of a copy, since the previous scan, that MirrorMaker has not written. In a recreated or truncated log, MirrorMaker
 * goes back to the start, but its recorded offset shows that only after its next batch. So a missing original is also looked for there.
 */
final class OwnRecordCheck implements LogComparison {

    private static final int RECORDS_AT_START = 1_000;

    private final MirroredPartition partition;
    private final OwnRecordScanner.ScanPosition start;
    private boolean comparesContents;
    private boolean isFinished;
    private List<RecordDigest> suspects = List.of();

    OwnRecordCheck(MirroredPartition partition, OwnRecordScanner.ScanPosition start) {
        this.partition = partition;
        this.start = start;
        // An original that the source has removed would make its copy look like a client's record.
        this.comparesContents = !partition.isCompacted()
                && partition.original().bounds().clamp(start.sourceOffset()) == start.sourceOffset();
    }

    long countOffsets() {
        return fromRange().size() + toRange().size();
    }

    void limitToLastOffset() {
        comparesContents = false;
    }

    OptionalLong result() {
        return suspects.stream().mapToLong(RecordDigest::offset).findFirst();
    }

    @Override
    public boolean isFinished() {
        return isFinished;
    }

    @Override
    public LogRange fromRange() {
        if (!suspects.isEmpty()) {
            return partition.original().firstRecords(0, RECORDS_AT_START);
        }
        return partition.original().range(comparesContents ? start.sourceOffset() : Long.MAX_VALUE, Long.MAX_VALUE);
    }

    @Override
    public LogRange toRange() {
        return partition.copy().range(comparesContents ? start.copyOffset() : lastOffset(), Long.MAX_VALUE);
    }

    private long lastOffset() {
        return partition.copy().bounds().stable() - 1;
    }

    @Override
    public void compare(List<RecordDigest> from, List<RecordDigest> to) {
        if (suspects.isEmpty()) {
            suspects = selectUnmatched(to, from, RecordDigest::content);
            isFinished = suspects.isEmpty() || suspects.get(suspects.size() - 1).offset() == lastOffset();
        } else {
            suspects = selectUnmatched(suspects, from, partition.chooseIdentity(from, suspects));
            isFinished = true;
        }
    }

    private List<RecordDigest> selectUnmatched(
            List<RecordDigest> records, List<RecordDigest> originals, ToLongFunction<RecordDigest> identity) {
        Set<Long> known = originals.stream().map(identity::applyAsLong).collect(Collectors.toSet());
        return records.stream()
                .filter(record -> record.offset() == lastOffset() || !known.contains(identity.applyAsLong(record)))
                .toList();
    }
}
