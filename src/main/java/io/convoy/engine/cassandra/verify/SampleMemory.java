package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.rows.SubrangeProgress;
import io.convoy.migration.execution.notes.ImmutableNote;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The progress of the check of a copy. The memory of 0.4.0 has other properties, and counts as not started.
 */
public record SampleMemory(Optional<State> sample) implements ImmutableNote {

    /**
     * A sample in progress.
     *
     * @param lastTable the last table whose parts were opened, as {@code keyspace.table}
     * @param worked the time spent so far, without pauses
     * @param tallies the results of the closed parts, by keyspace
     */
    record State(
            String lastTable,
            Map<TablePart, SubrangeProgress> openParts,
            Map<String, Tally> tallies,
            Duration worked,
            Instant polledAt) {

        State {
            openParts = Collections.unmodifiableMap(new TreeMap<>(openParts));
            tallies = Collections.unmodifiableMap(new TreeMap<>(tallies));
        }
    }

    /**
     * What the sample of a keyspace has shown.
     *
     * @param remarks the first remark on each table that did not simply prove equal
     */
    record Tally(long rows, long differing, Map<String, String> remarks) {

        private static final int MAX_REMARKS = 10;

        Tally {
            remarks = Collections.unmodifiableMap(new TreeMap<>(remarks));
        }

        Tally plus(Tally other) {
            Map<String, String> all = new TreeMap<>(remarks);
            if (all.size() < MAX_REMARKS) {
                other.remarks.forEach(all::putIfAbsent);
            }
            return new Tally(rows + other.rows, differing + other.differing, all);
        }
    }
}
