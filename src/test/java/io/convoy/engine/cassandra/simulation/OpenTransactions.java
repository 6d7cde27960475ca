package io.convoy.engine.cassandra.simulation;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import io.convoy.simulation.ChangeCounter;
import io.convoy.simulation.search.Exemption;
import io.convoy.simulation.search.Invariant;
import java.util.List;
import java.util.Map;

/**
 * The lightweight transactions that a datacenter has accepted but not committed when its clients stop. Only a later transaction in that
 * datacenter or a Paxos repair finishes them. They are on disk, so they survive restarts.
 */
final class OpenTransactions {

    final ChangeCounter downtimes = new ChangeCounter();

    private final SimulatedCluster cluster;
    private final SetMultimap<String, SampleRow> byDatacenter = LinkedHashMultimap.create();

    OpenTransactions(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Any row may be affected, so every sample row is. */
    void interrupt(String datacenter) {
        downtimes.increment();
        cluster.rows
                .listAll()
                .filter(row -> row.table.hasTransactions())
                .forEach(row -> byDatacenter.put(datacenter, row));
    }

    /** Returns the effect that a Paxos repair of these rows, begun now, has if it succeeds. */
    Runnable beginRepair(List<SampleRow> rows, List<Server> replicas) {
        List<Map.Entry<String, SampleRow>> covered = byDatacenter.entries().stream()
                .filter(open -> rows.contains(open.getValue())
                        && replicas.stream().anyMatch(replica -> replica.datacenter.equals(open.getKey())))
                .toList();
        return () -> covered.forEach(open -> byDatacenter.remove(open.getKey(), open.getValue()));
    }

    /** Fails if clients that have stopped in one datacenter could decide one of its transactions again in another. */
    void checkStart(String from, String to) {
        List<SampleRow> open =
                byDatacenter.get(from).stream().filter(cluster.rows::exists).toList();
        if (!from.equals(to)
                && !open.isEmpty()
                && !Exemption.FORGOTTEN_DOWNTIME.applyIf(to.startsWith("old") && downtimes.isAnyForgotten())) {
            throw Invariant.INTEGRITY.violated(
                    "open-transaction",
                    "clients start on " + to + ", but " + from + " has not finished the transaction of " + open.get(0));
        }
    }

    void finish(String datacenter) {
        byDatacenter.removeAll(datacenter);
    }
}
