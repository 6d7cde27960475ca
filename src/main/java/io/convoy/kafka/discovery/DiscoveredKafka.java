package io.convoy.kafka.discovery;

import io.convoy.base.ByteSize;
import io.convoy.base.ClusterName;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.ClusterProfile;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.Environment;
import io.convoy.inventory.model.KafkaCluster;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.inventory.model.NamedNodes;
import io.convoy.inventory.model.Node;
import io.convoy.inventory.model.Owner;
import io.convoy.inventory.model.Ownership;
import io.convoy.kafka.client.Quorum;
import io.convoy.kafka.managed.ManagedService;
import io.convoy.kafka.managed.ServiceTraces;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.model.KafkaView.LiveBroker;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Converts the state of a running Kafka cluster into an inventory entry. */
final class DiscoveredKafka {

    // A cluster does not know its own location. The operator fills it in when editing the inventory.
    private static final String UNKNOWN = "unknown";
    private static final int CONTACT_POINTS = 6;
    private static final int LONGEST_LABEL = 63;

    private DiscoveredKafka() {}

    static KafkaCluster of(KafkaView view, Optional<Quorum> quorum, BrokerFacts facts, Access way) {
        Ownership standing = new Ownership(
                Environment.PRODUCTION, Ownership.DEFAULT_TIER, Owner.UNKNOWN, labels(view, quorum, facts));
        List<Node> nodes = view.brokers().stream().map(DiscoveredKafka::node).toList();
        return new KafkaCluster(
                new ClusterProfile(name(view.clusterId()), facts.version(), standing, dataSize(view)),
                List.of(new Datacenter(UNKNOWN, UNKNOWN, UNKNOWN, new NamedNodes(nodes))),
                Optional.of(new Access(contactPoints(view), way.credentials(), way.jmx(), way.security())),
                Optional.empty(),
                quorum.isPresent() ? Optional.of(KafkaMetadata.KRAFT) : zookeeper(facts.zookeeper()));
    }

    /** Derives a cluster name from the unique cluster id, because Kafka clusters have no names. */
    static ClusterName name(String clusterId) {
        String label = "kafka-" + clusterId.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        return new ClusterName(
                label.substring(0, Math.min(LONGEST_LABEL, label.length())).replaceAll("-+$", ""));
    }

    private static Node node(LiveBroker broker) {
        return new Node(
                "broker-" + broker.id(),
                Optional.of(broker.host()),
                broker.rack().orElse(UNKNOWN),
                Optional.empty());
    }

    private static List<Endpoint> contactPoints(KafkaView view) {
        return view.brokers().stream()
                .limit(CONTACT_POINTS)
                .map(broker -> new Endpoint(broker.host(), broker.port()))
                .toList();
    }

    private static Optional<ByteSize> dataSize(KafkaView view) {
        long bytes = view.partitions().stream()
                .mapToLong(partition -> partition.size().bytes()
                        * partition.replicas().assigned().size())
                .sum();
        return bytes == 0 ? Optional.empty() : Optional.of(new ByteSize(bytes));
    }

    private static Map<String, String> labels(KafkaView view, Optional<Quorum> quorum, BrokerFacts facts) {
        Map<String, String> labels = new TreeMap<>();
        long topics = view.partitions().stream()
                .map(partition -> partition.id().topic())
                .filter(topic -> !topic.startsWith("__"))
                .distinct()
                .count();
        labels.put("topics", String.valueOf(topics));
        labels.put("partitions", String.valueOf(view.partitions().size()));
        labels.put("groups", String.valueOf(facts.groups()));
        if (facts.isVersionGuessed()) {
            labels.put("version-guessed-from", "inter.broker.protocol.version");
        }
        quorum.ifPresent(
                known -> labels.put("controllers", String.valueOf(known.voters().size())));
        facts.listeners().forEach((name, protocol) -> labels.put("listener-" + name, protocol));
        ManagedService.of(new ServiceTraces(
                        Map.of(), Optional.of(view), facts.listeners().keySet()))
                .ifPresent(service -> labels.put(KafkaCluster.MANAGED_BY_LABEL, service.word()));
        return labels;
    }

    /**
     * Parses {@code zookeeper.connect}: a list of servers, optionally followed by a chroot path. Returns empty if it
     * names no server.
     */
    static Optional<KafkaMetadata> zookeeper(String connect) {
        int slash = connect.indexOf('/');
        String servers = slash < 0 ? connect : connect.substring(0, slash);
        if (servers.isBlank()) {
            return Optional.empty();
        }
        return Optional.of(new KafkaMetadata(
                KafkaMetadata.Mode.ZOOKEEPER,
                Arrays.stream(servers.split("\\s*,\\s*")).map(Endpoint::parse).toList(),
                Optional.of(connect.substring(Math.max(slash, 0))).filter(path -> slash >= 0 && path.length() > 1),
                List.of(),
                Optional.empty()));
    }
}
