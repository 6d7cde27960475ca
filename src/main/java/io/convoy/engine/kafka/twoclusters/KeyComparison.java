package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.connection.RecordLogs;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.LogBounds;
import io.convoy.engine.kafka.model.LogRange;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.RecordDigest;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Finds keys that have a value in the copy of a compacted partition, but no record at all in the source. It works in pages, and can
 * resume from a stored {@link Cursor} after each.
 *
 * <p>Both logs have the same order, so reading them side by side accounts for most keys. The rest is searched for in batches. Pages that are
 * badly aligned only cost time: a key is reported only after a search of the whole source.
 */
final class KeyComparison {

    static final int PAGE_RECORDS = 10_000;

    /** A search begins at this number, so at most one page more is ever stored. */
    static final int MAX_CANDIDATES = 20_000;

    private final Log source;
    private final Log copy;
    private final long expiredBefore;
    private final long copyEnd;
    private final Map<Long, Long> candidates;
    private Phase phase;
    private long sourceOffset;
    private long copyOffset;
    private long searchOffset;
    private long recordsRead;

    enum Phase {
        ALIGN,
        SEARCH_SOURCE,
        SEARCH_COPY,
        FINISHED
    }

    /**
     * The progress of a comparison.
     *
     * @param copyEnd the offset before which the copy's values are judged
     * @param candidates for the hash of each key that is not accounted for, its offset in the copy
     */
    record Cursor(
            Phase phase,
            long sourceOffset,
            long copyOffset,
            long copyEnd,
            long searchOffset,
            Map<Long, Long> candidates) {
        static Cursor begin(long copyEnd) {
            return new Cursor(Phase.ALIGN, 0, 0, copyEnd, 0, Map.of());
        }
    }

    /** One partition with its bounds in this poll. */
    record Log(RecordLogs records, PartitionId partition, LogBounds bounds) {
        static Log read(RecordLogs records, PartitionId partition) {
            LogBounds bounds = records.readBounds(Set.of(partition.topic())).get(partition);
            if (bounds == null) {
                throw new UnreachableKafkaException("Partition " + partition + " disappeared while Convoy read it");
            }
            return new Log(records, partition, bounds);
        }
    }

    /**
     * Resumes a comparison. The copy's bounds must be read first, so that the source has had every key that was copied.
     *
     * @param expiredBefore the timestamp before which retention may have removed a record from the source
     */
    KeyComparison(Log copy, Log source, long expiredBefore, Cursor cursor) {
        this.copy = copy;
        this.source = source;
        this.expiredBefore = expiredBefore;
        this.copyEnd = cursor.copyEnd();
        this.candidates = new HashMap<>(cursor.candidates());
        this.phase = cursor.phase();
        this.sourceOffset = cursor.sourceOffset();
        this.copyOffset = cursor.copyOffset();
        this.searchOffset = cursor.searchOffset();
    }

    /** Reads up to this number of records and two pages more, and returns the actual number. */
    long advance(long maxRecords) {
        while (phase != Phase.FINISHED && recordsRead < maxRecords) {
            phase = switch (phase) {
                case ALIGN -> alignPages();
                case SEARCH_SOURCE -> searchSource();
                case SEARCH_COPY -> searchCopy();
                case FINISHED -> phase;
            };
        }
        return recordsRead;
    }

    Cursor toCursor() {
        return new Cursor(phase, sourceOffset, copyOffset, copyEnd, searchOffset, new TreeMap<>(candidates));
    }

    /** Returns the offsets in the copy of the first batch of deleted keys; empty until the comparison has finished. */
    Optional<List<Long>> findDeletedKeys() {
        return phase == Phase.FINISHED
                ? Optional.of(candidates.values().stream().sorted().toList())
                : Optional.empty();
    }

    private Phase alignPages() {
        List<RecordDigest> copies =
                candidates.size() < MAX_CANDIDATES ? readPage(copy, copyOffset, copyEnd) : List.of();
        if (copies.isEmpty()) {
            searchOffset = 0;
            return candidates.isEmpty() ? Phase.FINISHED : Phase.SEARCH_SOURCE;
        }
        List<RecordDigest> originals = readPage(source, sourceOffset, Long.MAX_VALUE);
        advanceOffsets(copies, originals);
        copies.stream().filter(record -> record.offset() < copyOffset).forEach(record -> {
            if (record.isTombstone() || record.timestamp() < expiredBefore) {
                candidates.remove(record.key());
            } else {
                candidates.put(record.key(), record.offset());
            }
        });
        originals.forEach(original -> candidates.remove(original.key()));
        return Phase.ALIGN;
    }

    /** Passes the last record that both pages have, or else the page that ends earlier. */
    private void advanceOffsets(List<RecordDigest> copies, List<RecordDigest> originals) {
        boolean hasBrokerTime = last(copies).hasBrokerTime();
        Function<RecordDigest, Long> identity = hasBrokerTime ? RecordDigest::content : RecordDigest::timedContent;
        Map<Long, Long> offsets = new HashMap<>();
        originals.forEach(original -> offsets.put(identity.apply(original), original.offset()));
        for (int index = copies.size() - 1; index >= 0; index--) {
            Long original = offsets.get(identity.apply(copies.get(index)));
            if (original != null) {
                sourceOffset = original + 1;
                copyOffset = copies.get(index).offset() + 1;
                return;
            }
        }
        if (!originals.isEmpty() && last(originals).timestamp() < last(copies).timestamp()) {
            sourceOffset = last(originals).offset() + 1;
        } else {
            copyOffset = last(copies).offset() + 1;
        }
    }

    /** Reads to the current end, because compaction may have left only a key's newest record. */
    private Phase searchSource() {
        List<RecordDigest> page = readSearchPage(source);
        page.forEach(original -> candidates.remove(original.key()));
        if (candidates.isEmpty()) {
            return Phase.ALIGN;
        }
        if (page.size() == PAGE_RECORDS) {
            return Phase.SEARCH_SOURCE;
        }
        searchOffset = Collections.min(candidates.values());
        return Phase.SEARCH_COPY;
    }

    /** Drops the values that have expired, or that a later record of the copy replaces or deletes. */
    private Phase searchCopy() {
        List<RecordDigest> page = readSearchPage(copy);
        page.stream()
                .filter(record -> {
                    long offset = candidates.getOrDefault(record.key(), Long.MAX_VALUE);
                    return record.offset() > offset
                            || (record.offset() == offset && record.timestamp() < expiredBefore);
                })
                .forEach(record -> candidates.remove(record.key()));
        candidates.values().removeIf(offset -> offset < copy.bounds().start());
        if (candidates.isEmpty()) {
            return Phase.ALIGN;
        }
        return page.size() == PAGE_RECORDS ? Phase.SEARCH_COPY : Phase.FINISHED;
    }

    private List<RecordDigest> readSearchPage(Log log) {
        List<RecordDigest> page = readPage(log, searchOffset, Long.MAX_VALUE);
        if (!page.isEmpty()) {
            searchOffset = last(page).offset() + 1;
        }
        return page;
    }

    private List<RecordDigest> readPage(Log log, long from, long to) {
        LogRange range = new LogRange(
                log.partition(), log.bounds().clamp(from), log.bounds().clamp(to), PAGE_RECORDS);
        List<RecordDigest> page =
                Objects.requireNonNull(log.records().readRecords(List.of(range)).get(range));
        recordsRead += page.size();
        return page;
    }

    private static RecordDigest last(List<RecordDigest> page) {
        return page.get(page.size() - 1);
    }
}
