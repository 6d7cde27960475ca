package io.convoy.engine.cassandra.rows;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The number of rows that were read from each replica of one datacenter alone, and of those that only one returned. */
public record ReplicaSample(long rows, long onOneReplica) {

    public static final ReplicaSample NONE = new ReplicaSample(0, 0);

    /** The limit of one replica's answer. */
    static final int MAX_ROWS = 250;

    public ReplicaSample plus(ReplicaSample other) {
        return new ReplicaSample(rows + other.rows, onOneReplica + other.onOneReplica);
    }

    static ReplicaSample count(TableRowLayout layout, List<Iterator<RowValues>> answers, Instant writtenBefore) {
        Map<RowKey, List<RowValues>> copies = new HashMap<>();
        long firstCutToken = Long.MAX_VALUE;
        for (Iterator<RowValues> answer : answers) {
            for (int count = 1; answer.hasNext(); count++) {
                RowValues row = answer.next();
                RowKey key = layout.rowKeyOf(new RowPair(row, null, layout.isStaticOnly(row), true));
                copies.computeIfAbsent(key, unused -> new ArrayList<>()).add(row);
                if (count == MAX_ROWS) {
                    firstCutToken = Math.min(firstCutToken, layout.tokenOf(row));
                }
            }
        }
        long micros = TimeUnit.MILLISECONDS.toMicros(writtenBefore.toEpochMilli());
        ReplicaSample sample = NONE;
        for (List<RowValues> versions : copies.values()) {
            RowValues row = versions.get(0);
            // Where an answer was cut off, the absence of a row says nothing.
            boolean isKnown = versions.size() > 1 || layout.tokenOf(row) < firstCutToken;
            if (isKnown && layout.regularColumns().stream().allMatch(column -> column.readWriteTime(row) < micros)) {
                sample = sample.plus(new ReplicaSample(1, versions.size() == 1 ? 1 : 0));
            }
        }
        return sample;
    }
}
