package io.convoy.engine.cassandra.nodes;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.convoy.lab.cassandraclients.CqlClientConfig;
import io.convoy.lab.cassandraclients.TestCql;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Provides tables with every kind of column, and a client that writes to their first partitions a few hundred times per
 * second.
 */
final class BusyTables implements AutoCloseable {

    static final String KEYSPACE = "busy";
    private static final int PARTITIONS = 40;
    static final int ROWS_PER_PARTITION = 25;

    private static final int CONCURRENT_WRITES = 25;
    private static final long PAUSE_MILLIS = 50;
    private static final int HOT_PARTITIONS = 3;

    private final Random random = new Random(7);
    private final AtomicInteger writeCount = new AtomicInteger();
    private final CountDownLatch stopSignal = new CountDownLatch(1);
    private final Thread writerThread;

    private BusyTables(CqlClientConfig clientConfig) {
        this.writerThread = new Thread(() -> writeUntilClosed(clientConfig), "busy-tables");
    }

    static void createTables(CqlSession session) {
        session.execute(
                "CREATE TABLE busy.lines (id int, day int, line text, shop text static, price frozen<tuple<int, text>>,"
                        + " amount int, tags set<text>, PRIMARY KEY (id, day, line)) WITH CLUSTERING ORDER BY (day DESC, line ASC)");
        session.execute("CREATE TABLE busy.sums (id int, day int, hits counter, PRIMARY KEY (id, day))");
        session.execute("CREATE TABLE busy.marks (id int PRIMARY KEY)");
        session.execute(
                "CREATE MATERIALIZED VIEW busy.by_amount AS SELECT id, day, line, amount, price FROM busy.lines WHERE amount IS NOT NULL"
                        + " AND id IS NOT NULL AND day IS NOT NULL AND line IS NOT NULL PRIMARY KEY (amount, id, day, line)");
    }

    /** Writes the first rows. Every node must know the tables by now. */
    static void fillTables(CqlSession session) {
        for (int id = 0; id < PARTITIONS; id++) {
            StringBuilder batch = new StringBuilder(
                    "BEGIN UNLOGGED BATCH INSERT INTO busy.lines (id, shop) VALUES (" + id + ", 'here');");
            for (int row = 0; row < ROWS_PER_PARTITION; row++) {
                batch.append("INSERT INTO busy.lines (id, day, line, price, amount, tags) VALUES (" + id + ", "
                        + row / 5 + ", 'l" + row + "', (" + row + ", 'EUR'), " + row + ", {'new', 't" + row
                        + "'}) USING TTL 864000;");
            }
            writeEverywhere(session, batch + "APPLY BATCH");
            writeEverywhere(session, "INSERT INTO busy.marks (id) VALUES (" + id + ")");
            writeEverywhere(session, "UPDATE busy.sums SET hits = hits + 7 WHERE id = " + id + " AND day = 1");
        }
    }

    private static void writeEverywhere(CqlSession session, String statement) {
        session.execute(SimpleStatement.newInstance(statement).setConsistencyLevel(ConsistencyLevel.ALL));
    }

    static BusyTables startWriting(CqlClientConfig clientConfig) {
        BusyTables tables = new BusyTables(clientConfig);
        tables.writerThread.start();
        return tables;
    }

    int writeCount() {
        return writeCount.get();
    }

    private void writeUntilClosed(CqlClientConfig clientConfig) {
        try (CqlSession session = TestCql.openSession(clientConfig)) {
            while (!stopSignal.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
                List<CompletionStage<?>> pendingWrites = new ArrayList<>();
                for (int i = 0; i < CONCURRENT_WRITES; i++) {
                    pendingWrites.add(session.executeAsync(
                            SimpleStatement.newInstance(randomStatement()).setTimeout(Duration.ofSeconds(30))));
                }
                pendingWrites.forEach(write -> write.toCompletableFuture().join());
                writeCount.addAndGet(CONCURRENT_WRITES);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private String randomStatement() {
        int id = random.nextInt(HOT_PARTITIONS);
        String row =
                " WHERE id = " + id + " AND day = " + random.nextInt(3) + " AND line = 'l" + random.nextInt(12) + "'";
        return switch (random.nextInt(7)) {
            case 0 -> "DELETE FROM busy.lines" + row;
            case 1 -> "UPDATE busy.lines SET tags = tags + {'x" + random.nextInt(5) + "'}" + row;
            case 2 -> "UPDATE busy.lines SET shop = 's" + random.nextInt(9) + "' WHERE id = " + id;
            case 3 -> "UPDATE busy.sums SET hits = hits + 1 WHERE id = " + id + " AND day = 1";
            case 4 -> "UPDATE busy.lines USING TTL 5 SET price = (1, 'x')" + row;
            default -> "UPDATE busy.lines SET amount = " + random.nextInt(50) + row;
        };
    }

    @Override
    public void close() {
        stopSignal.countDown();
        try {
            writerThread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
