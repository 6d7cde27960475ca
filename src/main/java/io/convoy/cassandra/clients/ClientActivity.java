package io.convoy.cassandra.clients;

import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What applications did on the nodes of a datacenter between two samples.
 *
 * <p>The counters of the tables decide whether there were requests, because they ignore heartbeats and include clients that came and
 * went. The counters of the connections only tell who probably sent them.
 *
 * @param requests by table, without those that waived clients explain
 * @param workingClients the names of the clients that sent more than heartbeats to a node with such requests
 * @param hasUnknownSender whether a node had requests that no client of either sample explains
 * @param restartedNodes those that lost their counters in between
 * @param comparedTables those whose reads in this interval may be Convoy's own
 */
record ClientActivity(
        Map<String, Long> requests,
        Set<String> workingClients,
        boolean hasUnknownSender,
        Set<String> restartedNodes,
        Set<String> comparedTables) {

    static final ClientActivity NONE = new ClientActivity(Map.of(), Set.of(), false, Set.of(), Set.of());

    /** A message can be a batch over several tables, and a node's counters are not all read at the same moment. */
    private static final int REQUESTS_PER_MESSAGE = 2;

    /** An idle driver reads the ring and the schema after a change. That must not turn Convoy's own reads into a client's. */
    private static final int METADATA_MESSAGES = 50;

    /** Whether Convoy may have compared rows between the samples. */
    enum OwnReads {
        NONE,
        /** A comparison scans a table and then reads single rows of it, so reads of a scanned table count only beside a busy client. */
        POSSIBLE
    }

    ClientActivity {
        requests = Collections.unmodifiableMap(new TreeMap<>(requests));
        workingClients = Collections.unmodifiableSet(new TreeSet<>(workingClients));
        restartedNodes = Collections.unmodifiableSet(new TreeSet<>(restartedNodes));
        comparedTables = Set.copyOf(comparedTables);
    }

    boolean isQuiet() {
        return requests.isEmpty();
    }

    /** @param underComparison the tables of which a comparison that began earlier may still read single rows */
    static ClientActivity between(
            ClientSample earlier,
            ClientSample now,
            OwnReads ownReads,
            Set<String> underComparison,
            Predicate<ConnectedClient> isWaived) {
        List<NodeInterval> intervals = now.nodes().entrySet().stream()
                .map(node -> NodeInterval.of(node.getKey(), earlier, node.getValue()))
                .toList();

        Set<String> scanned = new HashSet<>();
        if (ownReads == OwnReads.POSSIBLE) {
            for (NodeInterval node : intervals) {
                scanned.addAll(node.increase(NodeSample::scans).keySet());
                node.increase(NodeSample::reads).keySet().stream()
                        .filter(underComparison::contains)
                        .forEach(scanned::add);
            }
        }
        Set<String> prepared = new TreeSet<>();
        intervals.forEach(
                node -> prepared.addAll(node.increase(NodeSample::prepares).keySet()));

        Map<String, Long> requests = new TreeMap<>();
        Set<String> working = new TreeSet<>();
        boolean hasUnknownSender = false;
        for (NodeInterval node : intervals) {
            List<String> senders = node.listWorking(isWaived.negate(), 0);
            boolean hasBusyClient =
                    !node.listWorking(isWaived.negate(), METADATA_MESSAGES).isEmpty();
            Map<String, Long> counted = node.countRequests(hasBusyClient ? Set.of() : scanned, prepared);
            long total = counted.values().stream().mapToLong(Long::longValue).sum();
            if (total > (senders.isEmpty() ? REQUESTS_PER_MESSAGE * node.countMessages(isWaived) : 0)) {
                counted.forEach((table, count) -> requests.merge(table, count, Long::sum));
                working.addAll(senders);
                hasUnknownSender |= senders.isEmpty() && !node.hasLostClient();
            }
        }
        Set<String> restarted = intervals.stream()
                .filter(NodeInterval::isRestarted)
                .map(NodeInterval::address)
                .collect(Collectors.toSet());
        return new ClientActivity(requests, working, hasUnknownSender, restarted, scanned);
    }

    private record NodeInterval(String address, NodeSample before, NodeSample now, boolean isRestarted) {

        static NodeInterval of(String address, ClientSample earlier, NodeSample now) {
            NodeSample before = earlier.nodes().get(address);
            boolean isRestarted = before != null && before.startMillis() != now.startMillis();
            return new NodeInterval(address, before == null || isRestarted ? now.atStart() : before, now, isRestarted);
        }

        Map<String, Long> countRequests(Set<String> tablesWithOwnReads, Set<String> preparedKeyspaces) {
            Map<String, Long> requests = increase(NodeSample::reads);
            increase(NodeSample::scans).forEach((table, count) -> requests.merge(table, count, Long::sum));
            requests.keySet().removeAll(tablesWithOwnReads);
            increase(NodeSample::writes).forEach((table, count) -> requests.merge(table, count, Long::sum));
            long conditional = now.conditionalWrites() - before.conditionalWrites();
            if (requests.isEmpty() && conditional > 0 && !preparedKeyspaces.isEmpty()) {
                requests.put("transactions in " + String.join(" or ", preparedKeyspaces), conditional);
            }
            return requests;
        }

        /** A counter that has fallen belongs to a table that was dropped and created again. */
        Map<String, Long> increase(Function<NodeSample, Map<String, Long>> counters) {
            Map<String, Long> increase = new TreeMap<>();
            counters.apply(now).forEach((name, count) -> {
                long earlier = counters.apply(before).getOrDefault(name, 0L);
                if (count != earlier) {
                    increase.put(name, count < earlier ? count : count - earlier);
                }
            });
            return increase;
        }

        List<String> listWorking(Predicate<ConnectedClient> filter, long toleratedMessages) {
            Duration length = Duration.between(before.taken(), now.taken());
            return now.clients().stream()
                    .filter(client -> !client.isTool() && filter.test(client))
                    .filter(client ->
                            client.extraMessagesSince(before.findClient(client.name()), length) > toleratedMessages)
                    .map(ConnectedClient::name)
                    .toList();
        }

        long countMessages(Predicate<ConnectedClient> filter) {
            return now.clients().stream()
                    .filter(filter)
                    .mapToLong(client -> client.messagesSince(before.findClient(client.name())))
                    .sum();
        }

        /** A client that has stopped or restarted may have sent requests before it did. */
        boolean hasLostClient() {
            return before.clients().stream().filter(client -> !client.isTool()).anyMatch(client -> now.findClient(
                            client.name())
                    .filter(still ->
                            still.connections() >= client.connections() && still.messages() >= client.messages())
                    .isEmpty());
        }
    }
}
