package io.convoy.engine.cassandra.rows;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.cassandra.connection.UnreachableException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Reads a table in the same way as one datacenter's clients: at LOCAL_QUORUM, through one of its nodes. */
final class RowReader implements RowSource {

    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(12);

    /** The first page is small, because the size of the rows is not known yet. */
    private static final int FIRST_PAGE_ROWS = 16;

    private final CqlSession session;
    private final TableRowLayout layout;
    private final TableStatements statements;

    private final String limitClause;

    RowReader(CqlSession session, TableRowLayout layout, long limit) {
        this.limitClause = limit < Integer.MAX_VALUE ? " LIMIT " + limit : "";
        this.session = session;
        this.layout = layout;
        this.statements = new TableStatements(layout);
    }

    /**
     * Returns the rows of the token subrange that have not been compared yet.
     *
     * @param subrange the tokens from {@code after} (exclusive) to {@code until} (inclusive)
     * @param progress the position that the comparison of two datacenters has reached: the last compared row, if any,
     *     and its token
     */
    @Override
    public Iterator<RowValues> readRows(TokenSubrange subrange, SubrangeProgress progress) {
        List<BoundStatement> queries = new ArrayList<>();
        progress.last().ifPresent(lastKey -> queries.addAll(queriesForRestOfToken(lastKey, progress.token())));
        long startToken = progress.last().isPresent() ? progress.token() : subrange.after();
        queries.add(prepareStatement(statements.selectTokenRange() + limitClause)
                .setLong(0, startToken)
                .setLong(1, subrange.until()));
        return new PagedRows(session, queries, chooseFirstPageSize(progress), progress.failures() == 0);
    }

    /** Each failed read halves the size, because a smaller page is less likely to exceed Cassandra's timeout or tombstone limit. */
    @Override
    public int chooseFirstPageSize(SubrangeProgress progress) {
        return Math.max(1, FIRST_PAGE_ROWS >> progress.failures());
    }

    /**
     * Returns the queries for the rows that follow this row but have the same token: the rest of its partition, and
     * later partitions with that token.
     */
    private List<BoundStatement> queriesForRestOfToken(RowKey lastKey, long token) {
        List<BoundStatement> queries = new ArrayList<>();
        if (layout.isClustered() && lastKey.clustering().isEmpty()) {
            queries.add(bindHexValues(
                    statements.selectPartition(), lastKey.partition().hexValues()));
        }
        for (int equalColumns = lastKey.clustering().size() - 1; equalColumns >= 0; equalColumns--) {
            List<String> values = new ArrayList<>(lastKey.partition().hexValues());
            values.addAll(lastKey.clustering().subList(0, equalColumns + 1));
            queries.add(bindHexValues(statements.selectRowsAfter(equalColumns), values));
        }
        readPartitionKeys(token).stream()
                .filter(partition -> partition.compareTo(lastKey.partition()) > 0)
                .sorted()
                .forEach(partition -> queries.add(bindHexValues(statements.selectPartition(), partition.hexValues())));
        return queries;
    }

    @NeedsNoProof("It only reads.")
    private List<PartitionKey> readPartitionKeys(long token) {
        BoundStatement query =
                prepareStatement(statements.selectPartitionsOfToken()).setLong(0, token);
        List<PartitionKey> partitions = new ArrayList<>();
        PagedRows.awaitResult(session.executeAsync(query).toCompletableFuture())
                .currentPage()
                .forEach(row -> partitions.add(PartitionKey.of(layout.partitionKey().stream()
                        .map(column -> Optional.ofNullable(row.getBytesUnsafe(row.firstIndexOf('"' + column + '"')))
                                .orElseThrow())
                        .toList())));
        return partitions;
    }

    @Override
    @NeedsNoProof("It only reads.")
    public CompletionStage<Optional<RowValues>> readRow(RowKey key) {
        List<String> values = new ArrayList<>(key.partition().hexValues());
        values.addAll(key.clustering());
        String query = key.clustering().isEmpty() ? statements.selectPartition() : statements.selectRow();
        return session.executeAsync(bindHexValues(query, values).setPageSize(1)).thenApply(RowReader::firstRow);
    }

    private static Optional<RowValues> firstRow(AsyncResultSet rows) {
        return Optional.ofNullable(rows.one()).map(row -> row::getBytesUnsafe);
    }

    private BoundStatement bindHexValues(String query, List<String> hexValues) {
        BoundStatement statement = prepareStatement(query);
        for (int i = 0; i < hexValues.size(); i++) {
            statement =
                    statement.setBytesUnsafe(i, ByteBuffer.wrap(HexFormat.of().parseHex(hexValues.get(i))));
        }
        return statement;
    }

    /** Prepares and binds a query. The driver caches prepared statements for each session. */
    private BoundStatement prepareStatement(String query) {
        try {
            return session.prepare(query)
                    .bind()
                    .setConsistencyLevel(DefaultConsistencyLevel.LOCAL_QUORUM)
                    .setIdempotent(true)
                    .setTimeout(QUERY_TIMEOUT);
        } catch (DriverException e) {
            throw new UnreachableException("It cannot be read", e);
        }
    }
}
