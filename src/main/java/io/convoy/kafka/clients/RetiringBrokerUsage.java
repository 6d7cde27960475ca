package io.convoy.kafka.clients;

import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Access.Jmx;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.NodeRoute.Tls;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.client.UnreachableKafkaException;
import io.convoy.kafka.model.MovingNodes;
import io.convoy.plan.model.PlannedBroker;
import io.convoy.plan.model.PlannedNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the JMX metrics of the old brokers to find the clients that still send them requests. */
final class RetiringBrokerUsage {

    /** The client ids that brokers and controllers use for requests to each other, besides their bare node ids. */
    private static final Pattern BROKER_CLIENT = Pattern.compile(
            "(AddPartitionsManager|Persister|raft)-client-\\d+|broker-\\d+-(fetcher-\\d+|txn-marker-sender)");

    private final Cluster cluster;
    private final LiveClients live;
    private final BrokerBeans beans;

    RetiringBrokerUsage(Cluster cluster, LiveClients live, BrokerBeans beans) {
        this.cluster = cluster;
        this.live = live;
        this.beans = beans;
    }

    RequestSample sample(List<PlannedBroker> brokers) {
        Optional<Jmx> jmx = cluster.access().flatMap(RetiringBrokerUsage::jmx);
        if (jmx.isEmpty()) {
            return RequestSample.failed("the inventory names no access.jmx");
        }
        Map<Integer, String> alive = live.brokers();
        Set<String> brokerIds = Stream.concat(
                        alive.keySet().stream(), brokers.stream().map(PlannedBroker::id))
                .map(Object::toString)
                .collect(Collectors.toSet());
        Map<String, Map<String, Boolean>> counters = new TreeMap<>();
        List<String> failures = new ArrayList<>();
        // A broker that is down serves no client.
        brokers.stream().filter(broker -> alive.containsKey(broker.id())).forEach(broker -> {
            try {
                Map<String, Boolean> clients = readCounters(broker, alive, jmx.get());
                // Convoy has just sent a request. A broker that does not show it may not show others either.
                if (!Boolean.TRUE.equals(clients.remove(KafkaConnections.CLIENT_ID))) {
                    failures.add(broker.node() + " does not count requests per client id");
                }
                clients.keySet()
                        .removeIf(client -> brokerIds.contains(client)
                                || BROKER_CLIENT.matcher(client).matches());
                counters.put(broker.node(), clients);
            } catch (UnreachableKafkaException e) {
                failures.add(String.valueOf(e.getMessage()));
            }
        });
        return new RequestSample(counters, failures);
    }

    /** Returns the JMX settings. If they name no key store or trust store, those of the brokers' listeners are used. */
    static Optional<Jmx> jmx(Access access) {
        Optional<Tls> listeners =
                access.security().map(security -> new Tls(security.trustStore(), security.keyStore(), true));
        return access.jmx()
                .map(jmx -> new Jmx(
                        jmx.port(), jmx.credentials(), jmx.tls().map(tls -> tls.withFallbackStores(listeners)), jmx.command()));
    }

    private Map<String, Boolean> readCounters(PlannedBroker broker, Map<Integer, String> alive, Jmx jmx) {
        live.ask(broker.id());
        String address = address(broker).orElseGet(() -> alive.getOrDefault(broker.id(), broker.node()));
        return new TreeMap<>(beans.readRequestCounters(address, jmx));
    }

    private Optional<String> address(PlannedBroker broker) {
        return MovingNodes.of(cluster).sources().stream()
                .filter(node -> node.name().equals(broker.node()))
                .findFirst()
                .flatMap(PlannedNode::address);
    }
}
