package io.convoy.engine.cassandra.clients;

import io.convoy.common.base.Texts;
import io.convoy.engine.cassandra.model.ClientDriver;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.run.Outcome;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/**
 * The texts for operators and run reports that are shared by the steps that check whether clients use a Cassandra
 * datacenter.
 */
final class ClientMessages {

    static final String MEASUREMENT_METHOD =
            "Each node's connections (system_views.clients) and its cumulative counters of coordinated requests for"
                    + " the tables of applications (system_views.coordinator_*_latency), compared between samples.";

    static final String TOTALS_METHOD =
            "Each node's number of CQL connections less this Convoy server's, its counters of coordinated reads for the tables of"
                    + " applications, and its counters of coordinated writes by consistency level (all over JMX), compared between samples.";

    static final String TOTALS_BLIND_SPOT =
            "Cassandra 3.11 names neither its clients nor the tables of the writes that it coordinates. Cassandra itself also writes"
                    + " at ONE, ANY and QUORUM, so these writes count only during a quiet time. Reads of a table that Convoy is comparing"
                    + " never count. Thrift connections are not counted, but their requests are.";

    /**
     * A caveat for the run's report: Convoy's own row comparison between datacenters raises the same read counters as
     * clients do, and so can hide client reads.
     */
    static final String COMPARISON_BLIND_SPOT =
            "Convoy's comparison scans tables too. From a scan of a table until it has had no read for two minutes, its reads count only if a"
                    + " client was connected at a sample and had sent far more than heartbeats. Writes always count.";

    private static final int MAX_LISTED_ITEMS = 5;

    private ClientMessages() {}

    /** Returns driver-specific advice on how to restrict a client to one datacenter. */
    static String advisePinning(ConnectedClient client, String datacenter) {
        if (client.lacksIdentity()) {
            return "Cassandra 3.11 does not name its clients; 'ss -tn sport = :9042' on the node shows their addresses. Tools and other"
                    + " Convoy servers count too. Set each application's contact points and local datacenter to "
                    + datacenter;
        }
        return switch (ClientDriver.of(client.driver())) {
            case GOCQL -> "Give it DCAwareRoundRobinPolicy and a HostFilter (DataCentreHostFilter) for " + datacenter;
            case UNNAMED ->
                "Set its local datacenter to " + datacenter + "; gocql also needs a HostFilter (DataCentreHostFilter)";
            case RUST, OTHER -> "Set its contact points and its local datacenter to " + datacenter;
        };
    }

    static String joinFirstItems(Collection<String> items) {
        return Texts.abbreviateList(items, MAX_LISTED_ITEMS);
    }

    /** Formats request counts by table, for example {@code shop.orders (12), shop.carts (3)}. */
    static String formatRequestCounts(Map<String, Long> requests) {
        return joinFirstItems(new TreeMap<>(requests)
                .entrySet().stream()
                        .map(table -> table.getKey() + " (" + table.getValue() + ")")
                        .toList());
    }

    /**
     * Blocks the step because the clients of these nodes could not be read.
     *
     * @param reasonsByNode the cause of the failure, by node address
     */
    static Outcome blockOnUnreadNodes(Map<String, String> reasonsByNode) {
        return new Outcome.Blocked(
                RunCode.NODES_UNREADABLE,
                "Convoy cannot tell which clients use " + String.join(", ", reasonsByNode.keySet()) + ": "
                        + String.join("; ", reasonsByNode.values())
                        + ". Restore Convoy's access to the node, or start it",
                ClientCheckIntervals.POLL_INTERVAL);
    }
}
