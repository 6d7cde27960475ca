package io.convoy.cassandra.verify;

/**
 * Counts the rows of a keyspace that proved equal in subranges whose Merkle trees differed.
 *
 * @param subranges the number of token subranges that were compared row by row
 * @param rows the number of rows in them
 */
record ComparedRows(int stretches, long rows) {

    static final ComparedRows NONE = new ComparedRows(0, 0);

    ComparedRows and(long more) {
        return new ComparedRows(stretches + 1, rows + more);
    }
}
