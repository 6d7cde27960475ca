package io.convoy.cassandra.clients;

import io.convoy.cassandra.model.ClientDriver;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * All connections of one client to one node.
 *
 * @param name see {@link ClientName}
 * @param addresses the first few from which it connects
 * @param messages what these connections have sent, heartbeats included
 */
record ConnectedClient(
        String name, String driver, List<String> addresses, int connections, long messages, boolean isTool) {

    static final int MOST_ADDRESSES = 5;

    /** Of the common drivers gocql has the most frequent heartbeat, one in five seconds. */
    private static final Duration SHORTEST_HEARTBEAT = Duration.ofSeconds(4);

    /** The login, and what a driver reads about the ring. */
    private static final int MESSAGES_TO_CONNECT = 10;

    ConnectedClient {
        addresses = List.copyOf(addresses);
    }

    /** The name by which an operator waives this client. */
    String waiverName() {
        return "client:" + name;
    }

    boolean mayUseAllDatacenters() {
        return ClientDriver.of(driver).mayUseAllDatacenters();
    }

    /** A connection that closes takes its count along, so this is an estimate. */
    long messagesSince(Optional<ConnectedClient> earlier) {
        return earlier.filter(before -> before.messages <= messages)
                .map(before -> messages - before.messages)
                .orElse(messages);
    }

    /** How many more messages it has sent than logins and heartbeats explain; negative if fewer. */
    long extraMessagesSince(Optional<ConnectedClient> earlier, Duration interval) {
        int opened = Math.max(
                0, connections - earlier.map(ConnectedClient::connections).orElse(0));
        long heartbeats = connections * (1 + interval.dividedBy(SHORTEST_HEARTBEAT));
        return messagesSince(earlier) - heartbeats - (long) opened * MESSAGES_TO_CONNECT;
    }
}
