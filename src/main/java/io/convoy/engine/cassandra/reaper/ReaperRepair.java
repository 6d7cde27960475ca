package io.convoy.engine.cassandra.reaper;

import io.convoy.engine.cassandra.connection.CassandraLogins;
import io.convoy.engine.cassandra.model.RepairStatus;
import io.convoy.inventory.model.Access;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Repairs a keyspace through Cassandra Reaper. This class creates a repair run, follows it, and pauses it while no
 * repair is allowed.
 */
public final class ReaperRepair {

    private final ReaperClient reaper;

    ReaperRepair(ReaperClient reaper) {
        this.reaper = reaper;
    }

    public static ReaperRepair connect(Access.Reaper access, CassandraLogins logins) {
        return new ReaperRepair(ReaperClient.connect(access, logins));
    }

    /**
     * Does the next piece of the repair.
     *
     * @param clusterName Cassandra's name of the cluster
     * @param tables the keyspace's current tables
     * @param datacenters those whose replicas take part; empty for all
     * @param progress the state, which the caller has stored already
     * @param store commits a new state; it is called before the request that depends on it
     */
    public RepairStatus advance(
            String clusterName,
            String keyspace,
            List<String> tables,
            Set<String> datacenters,
            ReaperRepairProgress progress,
            boolean mayRun,
            Consumer<ReaperRepairProgress> store) {
        return new ReaperRepairPoll(reaper, progress, store)
                .advance(clusterName, keyspace, tables, datacenters, mayRun);
    }

    /**
     * Pauses the repair run, or aborts it if {@code isFinal} is true. The jobs that were paused for it are resumed.
     */
    public void stop(ReaperRepairProgress progress, boolean isFinal, Consumer<ReaperRepairProgress> store) {
        new ReaperRepairPoll(reaper, progress, store).stop(isFinal);
    }
}
