package io.convoy.cassandra.rows;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import io.convoy.cassandra.link.UnreachableException;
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

    private static final Duration LIMIT = Duration.ofSeconds(12);
    private static final int FIRST_PAGE = 256;

    private final CqlSession session;
    private final TableShape shape;
    private final TableStatements statements;

    RowReader(CqlSession session, TableShape shape) {
        this.session = session;
        this.shape = shape;
        this.statements = new TableStatements(shape);
    }

    /**
     * Returns the remaining rows of the subrange. The page size is halved for each previous failure, because each page
     * is subject to a timeout and a tombstone limit.
     */
    @Override
    public Iterator<RowValues> rows(Stretch stretch, StretchProgress from) {
        List<BoundStatement> queries = new ArrayList<>();
        from.last().ifPresent(last -> queries.addAll(restOfToken(last, from.token())));
        long after = from.last().isPresent() ? from.token() : stretch.after();
        queries.add(prepared(statements.between()).setLong(0, after).setLong(1, stretch.until()));
        return new PagedRows(session, queries, Math.max(1, FIRST_PAGE >> from.failures()), from.failures() == 0);
    }

    /**
     * Returns the queries for the rows that follow this row but have the same token: the rest of its partition, and
     * later partitions with that token.
     */
    private List<BoundStatement> restOfToken(RowKey last, long token) {
        List<BoundStatement> queries = new ArrayList<>();
        if (shape.isClustered() && last.clustering().isEmpty()) {
            queries.add(bound(statements.partition(), last.partition().hexValues()));
        }
        for (int alike = last.clustering().size() - 1; alike >= 0; alike--) {
            List<String> values = new ArrayList<>(last.partition().hexValues());
            values.addAll(last.clustering().subList(0, alike + 1));
            queries.add(bound(statements.behind(alike), values));
        }
        partitions(token).stream()
                .filter(partition -> partition.compareTo(last.partition()) > 0)
                .sorted()
                .forEach(partition -> queries.add(bound(statements.partition(), partition.hexValues())));
        return queries;
    }

    private List<PartitionKey> partitions(long token) {
        BoundStatement query = prepared(statements.partitionsOfOneToken()).setLong(0, token);
        List<PartitionKey> partitions = new ArrayList<>();
        PagedRows.arrived(session.executeAsync(query).toCompletableFuture())
                .currentPage()
                .forEach(row -> partitions.add(PartitionKey.of(shape.partitionKey().stream()
                        .map(column -> Optional.ofNullable(row.getBytesUnsafe(row.firstIndexOf('"' + column + '"')))
                                .orElseThrow())
                        .toList())));
        return partitions;
    }

    @Override
    public CompletionStage<Optional<RowValues>> row(RowKey key) {
        List<String> values = new ArrayList<>(key.partition().hexValues());
        values.addAll(key.clustering());
        String query = key.clustering().isEmpty() ? statements.partition() : statements.row();
        return session.executeAsync(bound(query, values).setPageSize(1)).thenApply(RowReader::first);
    }

    private static Optional<RowValues> first(AsyncResultSet rows) {
        return Optional.ofNullable(rows.one()).map(row -> row::getBytesUnsafe);
    }

    private BoundStatement bound(String query, List<String> hexValues) {
        BoundStatement statement = prepared(query);
        for (int i = 0; i < hexValues.size(); i++) {
            statement =
                    statement.setBytesUnsafe(i, ByteBuffer.wrap(HexFormat.of().parseHex(hexValues.get(i))));
        }
        return statement;
    }

    /** Prepares and binds a query. The driver caches prepared statements for each session. */
    private BoundStatement prepared(String query) {
        try {
            return session.prepare(query)
                    .bind()
                    .setConsistencyLevel(DefaultConsistencyLevel.LOCAL_QUORUM)
                    .setIdempotent(true)
                    .setTimeout(LIMIT);
        } catch (DriverException e) {
            throw new UnreachableException("It cannot be read", e);
        }
    }
}
