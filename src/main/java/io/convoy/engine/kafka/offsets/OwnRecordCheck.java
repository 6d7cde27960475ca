package io.convoy.engine.kafka.offsets;

import io.convoy.engine.kafka.model.LogRange;
import io.convoy.engine.kafka.model.RecordDigest;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** Looks for the first record of a copy, since the previous scan, that MirrorMaker has not written. */
final class OwnRecordCheck implements LogComparison {

    private final MirroredPartition partition;
    private final OwnRecordScanner.ScanPosition start;
    private boolean comparesContents;
    private boolean isFinished;
    private OptionalLong result = OptionalLong.empty();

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
        return result;
    }

    @Override
    public boolean isFinished() {
        return isFinished;
    }

    @Override
    public LogRange fromRange() {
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
        Set<Long> originals = from.stream().map(RecordDigest::content).collect(Collectors.toSet());
        result = to.stream()
                .filter(record -> record.offset() == lastOffset() || !originals.contains(record.content()))
                .mapToLong(RecordDigest::offset)
                .findFirst();
        isFinished = true;
    }
}
