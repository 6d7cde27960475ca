package io.convoy.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/** Sets up the manual's Cassandra cluster {@code orders} on the hosts of a lab. */
final class OrdersCluster {

    private OrdersCluster() {}

    static void download(OperatorShell shell) {
        shell.run("\"$TEST_SCRIPTS/fetch-jars\" org.apache.cassandra:cassandra-all:4.1.10");
        shell.run("\"$TEST_SCRIPTS/fetch-jars\" com.datastax.cassandra:cassandra-driver-core:3.11.0:shaded");
    }

    static void install(OperatorShell shell, List<String> oldNodes, List<String> newNodes) {
        new LabHosts(shell).add("shop", "10.2.5.1");
        shell.run("\"$TEST_SCRIPTS/cassandra/install\" \"${XDG_CACHE_HOME:-$HOME/.cache}/convoy/jdk/11\" "
                + String.join(" ", oldNodes) + " " + String.join(" ", newNodes));
        shell.run("export CONVOY_SECRETS_DIRECTORIES=$TEST_ROOT/cassandra");
    }

    /** Starts the old nodes, and returns the ids of the rows that they have before any client starts. */
    static List<String> start(OperatorShell shell, List<String> nodes) {
        shell.run("\"$TEST_SCRIPTS/cassandra/start-old-cluster\" " + String.join(" ", nodes));
        List<String> ids = shell.run(ShopClients.SHOP_SCRIPT + "create " + nodes.get(0) + " us-east")
                .lines()
                .filter(line -> line.startsWith("old-"))
                .toList();
        assertThat(ids).isNotEmpty();
        return ids;
    }
}
