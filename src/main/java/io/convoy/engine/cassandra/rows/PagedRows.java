package io.convoy.engine.cassandra.rows;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.cassandra.connection.UnreachableException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Iterates over the rows of several queries in sequence. It sizes pages to about one megabyte, and requests later ones only when they are needed, because a poll may end first.
 */
final class PagedRows implements Iterator<RowValues> {

    private static final long TARGET_PAGE_BYTES = 1 << 20;
    private static final int MAX_PAGE_ROWS = 5_000;

    /** A few small rows do not show that the next thousands are small. */
    private static final long MAX_GROWTH = 16;

    private final CqlSession session;
    private final Deque<BoundStatement> queries;
    private final boolean adaptPageSize;
    private int pageSize;
    private Optional<CompletableFuture<AsyncResultSet>> pendingPage;
    private Iterator<Row> page = Collections.emptyIterator();

    /**
     * Creates the iterator and requests the first page.
     *
     * @param adaptPageSize whether later pages may be larger than the first
     */
    PagedRows(CqlSession session, List<BoundStatement> queries, int pageSize, boolean adaptPageSize) {
        this.session = session;
        this.queries = new ArrayDeque<>(queries);
        this.pageSize = pageSize;
        this.adaptPageSize = adaptPageSize;
        this.pendingPage = requestNextPage();
    }

    @NeedsNoProof("It only reads.")
    private Optional<CompletableFuture<AsyncResultSet>> requestNextPage() {
        return Optional.ofNullable(queries.peek())
                .map(query -> session.executeAsync(query.setPageSize(pageSize)).toCompletableFuture());
    }

    @Override
    public boolean hasNext() {
        while (!page.hasNext() && !queries.isEmpty()) {
            switchToPage(awaitResult(pendingPage.or(this::requestNextPage).orElseThrow()));
        }
        return page.hasNext();
    }

    @Override
    public RowValues next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        Row row = page.next();
        return row::getBytesUnsafe;
    }

    private void switchToPage(AsyncResultSet resultSet) {
        int rows = resultSet.remaining();
        int bytes = resultSet.getExecutionInfo().getResponseSizeInBytes();
        if (adaptPageSize && rows > 0 && bytes > 0) {
            long largest = Math.min(MAX_PAGE_ROWS, MAX_GROWTH * pageSize);
            pageSize = (int) Math.max(1, Math.min(largest, TARGET_PAGE_BYTES * rows / bytes));
        }
        BoundStatement query = queries.remove();
        if (resultSet.hasMorePages()) {
            queries.push(query.setPagingState(resultSet.getExecutionInfo().getPagingState()));
        }
        pendingPage = Optional.empty();
        page = resultSet.currentPage().iterator();
    }

    static <T> T awaitResult(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof DriverException driverException) {
                throw new UnreachableException("It could not be read at LOCAL_QUORUM", driverException);
            }
            throw e;
        }
    }
}
