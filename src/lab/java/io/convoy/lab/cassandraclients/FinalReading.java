package io.convoy.lab.cassandraclients;

import com.datastax.oss.driver.api.core.DriverException;
import io.convoy.lab.files.Pause;
import java.time.Duration;
import java.util.BitSet;
import java.util.function.IntFunction;

/**
 * How many acknowledged rows are gone. Where one bucket cannot be read in the time that a busy machine may need, nobody is
 * there to read the others either: they count as unreadable at once.
 *
 * @param unreadable rows of buckets that could not be read at all
 */
record FinalReading(long lost, long unreadable) {

    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final long BETWEEN_ATTEMPTS_MILLIS = 1_000;

    /** Reads all buckets in which there should be something. */
    public static FinalReading of(BitSet acknowledged, IntFunction<BitSet> readBucket) {
        long lost = 0;
        long unreadable = 0;
        boolean answered = true;
        for (int from = 0; from < acknowledged.length(); from += WitnessStatements.ROWS_IN_BUCKET) {
            BitSet missing = bucketOf(acknowledged, from);
            if (missing.isEmpty()) {
                continue;
            }
            int expected = missing.cardinality();
            answered = answered && readInto(missing, from / WitnessStatements.ROWS_IN_BUCKET, readBucket);
            if (answered) {
                lost += missing.cardinality();
            } else {
                unreadable += expected;
            }
        }
        return new FinalReading(lost, unreadable);
    }

    private static BitSet bucketOf(BitSet acknowledged, int from) {
        BitSet bucket = (BitSet) acknowledged.clone();
        bucket.clear(0, from);
        bucket.clear(
                from + WitnessStatements.ROWS_IN_BUCKET,
                Math.max(bucket.length(), from + 1 + WitnessStatements.ROWS_IN_BUCKET));
        return bucket;
    }

    private static boolean readInto(BitSet missing, int bucket, IntFunction<BitSet> readBucket) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                missing.andNot(readBucket.apply(bucket));
                return true;
            } catch (DriverException e) {
                if (System.nanoTime() - deadline >= 0) {
                    return false;
                }
                Pause.millis(BETWEEN_ATTEMPTS_MILLIS);
            }
        }
    }
}
