package io.convoy.engine.cassandra.nodes;

import static org.awaitility.Awaitility.await;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.convoy.engine.cassandra.connection.CqlNode;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Inserts up to 20 rows a second at {@code LOCAL_QUORUM} through one chosen coordinator. Their ids are negative. */
final class SteadyWriter implements AutoCloseable {

    private static final Duration PAUSE = Duration.ofMillis(50);

    private final Queue<Integer> acknowledged = new ConcurrentLinkedQueue<>();
    private final AtomicInteger failures = new AtomicInteger();
    private final CompletableFuture<Void> task;
    private volatile CqlNode coordinator;
    private volatile boolean isClosed;

    SteadyWriter(String table, CqlNode coordinator) {
        this.coordinator = coordinator;
        this.task = CompletableFuture.runAsync(
                () -> writeUntilClosed(table), work -> new Thread(work, "steady-writer").start());
    }

    /** Returns when the former coordinator has no write in flight. */
    void moveTo(CqlNode node) {
        coordinator = node;
        awaitWrites(2);
    }

    void awaitWrites(int count) {
        int goal = acknowledged.size() + count;
        await().atMost(Duration.ofMinutes(3)).until(() -> acknowledged.size() >= goal);
    }

    List<Integer> listAcknowledged() {
        return List.copyOf(acknowledged);
    }

    int countFailures() {
        return failures.get();
    }

    private void writeUntilClosed(String table) {
        for (int id = -1; !isClosed; id--) {
            try {
                coordinator
                        .session()
                        .execute(SimpleStatement.newInstance("INSERT INTO " + table + " (id, v) VALUES (?, 0x01)", id)
                                .setConsistencyLevel(ConsistencyLevel.LOCAL_QUORUM)
                                .setTimeout(Duration.ofSeconds(30)));
                acknowledged.add(id);
            } catch (DriverException e) {
                failures.incrementAndGet();
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    @Override
    public void close() {
        isClosed = true;
        task.join();
    }
}
