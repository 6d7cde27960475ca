package io.convoy.lab.cassandraclients;

import com.datastax.oss.driver.api.core.DriverException;
import io.convoy.lab.files.Pause;
import java.time.Duration;
import java.util.BitSet;
import java.util.function.IntFunction;

/**
 * The result of reading back all rows that were acknowledged to a witness. If one bucket cannot be read within the
 * timeout, the cluster is assumed to be down and all remaining buckets count as unreadable without being tried.
 *
 * @param lost the number of acknowledged rows that are missing
 * @param unreadable the number of acknowledged rows in buckets that could not be read
 */
record FinalReading(long lost, long unreadable) {

    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final long BETWEEN_ATTEMPTS_MILLIS = 1_000;

    /** Reads every bucket that contains an acknowledged row and counts the missing rows. */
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
