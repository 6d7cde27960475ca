package io.convoy.engine.cassandra.rows;

import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Reads a table in one datacenter. Reads send their request without waiting for the response, so that two
 * datacenters can be read at the same moment.
 */
interface RowSource {

    /**
     * Returns the rows of a token subrange in Cassandra's order, starting after the position that the comparison has
     * reached.
     */
    Iterator<RowValues> readRows(TokenSubrange subrange, SubrangeProgress progress);

    /** Returns how many rows {@link #readRows} fetches before it returns the first. */
    default int chooseFirstPageSize(SubrangeProgress progress) {
        return 1;
    }

    /**
     * Reads the current version of one row. For the key of a partition's static columns, it returns any row of the
     * partition.
     */
    CompletionStage<Optional<RowValues>> readRow(RowKey key);
}
