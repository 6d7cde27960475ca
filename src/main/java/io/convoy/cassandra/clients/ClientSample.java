package io.convoy.cassandra.clients;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The clients and the request counters of one datacenter at one moment.
 *
 * @param nodes by address
 * @param unread why each of the other nodes could not be read
 * @param down those of the unread nodes that gossip has as down
 */
record ClientSample(Instant taken, Map<String, NodeSample> nodes, Map<String, String> unread, Set<String> down) {

    ClientSample {
        nodes = Collections.unmodifiableMap(new TreeMap<>(nodes));
        unread = Collections.unmodifiableMap(new TreeMap<>(unread));
        down = Set.copyOf(down);
    }

    /** Compared with this sample, every request since a node's start is new. */
    static ClientSample empty(Instant taken) {
        return new ClientSample(taken, Map.of(), Map.of(), Set.of());
    }

    /** Keeps the earlier counters of nodes that could not be read, so that a later sample covers the gap. */
    ClientSample completedFrom(ClientSample earlier) {
        Map<String, NodeSample> all = new TreeMap<>(earlier.nodes);
        all.keySet().retainAll(unread.keySet());
        all.putAll(nodes);
        return new ClientSample(taken, all, unread, down);
    }

    /** The unread nodes that may serve clients, each with the reason. */
    Map<String, String> unreadLiveNodes() {
        Map<String, String> live = new TreeMap<>(unread);
        live.keySet().removeAll(down);
        return live;
    }

    Stream<ConnectedClient> clients() {
        return nodes.values().stream().flatMap(node -> node.clients().stream());
    }

    /** One entry for each client, tools included, sorted by name. */
    List<ConnectedClient> distinctClients() {
        Map<String, ConnectedClient> byName = new TreeMap<>();
        clients().forEach(client -> byName.putIfAbsent(client.name(), client));
        return List.copyOf(byName.values());
    }

    /** For example {@code gocql v1.7.0, from 10.0.0.7, on 10.2.1.1, 10.2.1.2}. */
    String describe(ConnectedClient client) {
        List<String> addresses = clients()
                .filter(each -> each.name().equals(client.name()))
                .flatMap(each -> each.addresses().stream())
                .distinct()
                .sorted()
                .toList();
        List<String> hosts = nodes.entrySet().stream()
                .filter(node -> node.getValue().findClient(client.name()).isPresent())
                .map(Map.Entry::getKey)
                .toList();
        return client.driver() + ", from " + ClientMessages.listFirst(addresses) + ", on "
                + ClientMessages.listFirst(hosts);
    }
}
