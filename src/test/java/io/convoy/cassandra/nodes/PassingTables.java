package io.convoy.cassandra.nodes;

import com.datastax.oss.driver.api.core.CqlSession;
import io.convoy.lab.cassandraclients.TestCql;
import io.convoy.lab.nodes.TestLab;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Imitates a client job that repeatedly creates and drops a table in a keyspace, without a pause, until it is closed.
 */
final class PassingTables implements AutoCloseable {

    private final String keyspace;
    private final AtomicInteger changes = new AtomicInteger();
    private final CountDownLatch stop = new CountDownLatch(1);
    private final Thread job = new Thread(this::work, "passing-tables");

    private PassingTables(String keyspace) {
        this.keyspace = keyspace;
    }

    static PassingTables in(String keyspace) {
        PassingTables tables = new PassingTables(keyspace);
        tables.job.start();
        return tables;
    }

    /** Returns the number of schema changes so far. Each creation and each drop counts as one. */
    int changes() {
        return changes.get();
    }

    private void work() {
        try (CqlSession session = TestCql.open(TestLab.operator())) {
            while (stop.getCount() > 0) {
                String table = keyspace + ".passing_" + changes.get();
                session.execute("CREATE TABLE " + table + " (id int PRIMARY KEY)");
                changes.incrementAndGet();
                session.execute("DROP TABLE " + table);
                changes.incrementAndGet();
            }
        }
    }

    @Override
    public void close() {
        stop.countDown();
        try {
            job.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
