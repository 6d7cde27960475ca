package io.convoy.lab.cassandraclients;

import com.datastax.oss.driver.api.core.DriverException;
import io.convoy.lab.files.LabWaits;
import java.time.Duration;
import java.util.BitSet;
import java.util.function.IntFunction;

/**
 * The result of reading back all rows whose writes the cluster acknowledged to the test client. Rows are read by
 * bucket, which is one partition of consecutive rows. If a bucket cannot be read within the timeout, the cluster is
 * assumed to be down and all remaining buckets count as unreadable without being tried.
 *
 * @param lost the number of acknowledged rows that are missing
 * @param unreadable the number of acknowledged rows in buckets that could not be read
 */
record RowVerification(long lost, long unreadable) {

    private static final Duration BUCKET_TIMEOUT = Duration.ofSeconds(20);
    private static final long RETRY_DELAY_MILLIS = 1_000;

    /**
     * Reads every bucket (a partition of consecutive rows) that contains an acknowledged row, and counts the missing
     * rows.
     *
     * @param readBucket returns the numbers of the rows that exist in a bucket
     */
    public static RowVerification verifyRows(BitSet acknowledged, IntFunction<BitSet> readBucket) {
        long lost = 0;
        long unreadable = 0;
        boolean reachable = true;
        for (int firstRow = 0; firstRow < acknowledged.length(); firstRow += WitnessStatements.ROWS_PER_BUCKET) {
            BitSet missing = selectBucketRows(acknowledged, firstRow);
            if (missing.isEmpty()) {
                continue;
            }
            int expectedCount = missing.cardinality();
            reachable =
                    reachable && clearPresentRows(missing, firstRow / WitnessStatements.ROWS_PER_BUCKET, readBucket);
            if (reachable) {
                lost += missing.cardinality();
            } else {
                unreadable += expectedCount;
            }
        }
        return new RowVerification(lost, unreadable);
    }

    private static BitSet selectBucketRows(BitSet acknowledged, int firstRow) {
        BitSet bucket = (BitSet) acknowledged.clone();
        bucket.clear(0, firstRow);
        bucket.clear(
                firstRow + WitnessStatements.ROWS_PER_BUCKET,
                Math.max(bucket.length(), firstRow + 1 + WitnessStatements.ROWS_PER_BUCKET));
        return bucket;
    }

    private static boolean clearPresentRows(BitSet missing, int bucket, IntFunction<BitSet> readBucket) {
        long deadline = System.nanoTime() + BUCKET_TIMEOUT.toNanos();
        while (true) {
            try {
                missing.andNot(readBucket.apply(bucket));
                return true;
            } catch (DriverException e) {
                if (System.nanoTime() - deadline >= 0) {
                    return false;
                }
                LabWaits.sleepMillis(RETRY_DELAY_MILLIS);
            }
        }
    }
}
