package io.convoy.engine.kafka.simulation.twoclusters;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;

/** The state of the simulated world: both clusters, their clients, and everything that these have written. */
final class Estate {

    static final String ORDERS = "orders";
    static final String AUDIT = "audit";
    static final String PROFILES = "profiles";
    static final String INVOICES = "invoices";
    static final String DEAD_LETTERS = "dead-letters";
    static final String OTHER_TENANT = "other-tenant";
    static final String ANALYST = "User:analyst";
    static final String INTERN = "User:intern";

    final MoveOptions options;
    final RecordCluster source = new RecordCluster("old", Duration.ofDays(7));
    final RecordCluster destination;
    final MirrorWorker worker;
    final List<Client> clients = new ArrayList<>();

    /** The clients that Convoy's catalog of applications lists. */
    final Set<Client> declared = new LinkedHashSet<>();

    final List<Write> writes = new ArrayList<>();

    /** The objections whose consequence the operator has accepted by name, such as {@code order:audit}. */
    final Set<String> acceptedLosses = new TreeSet<>();

    final Set<String> recreatedTopics = new TreeSet<>();

    /** The topics of the source that must not move. */
    final Map<String, RecordTopic> stayingTopics = new TreeMap<>();

    /** Whether the run has left a source that keeps running. Its old topics are then their owner's affair. */
    boolean hasLeftSource;

    Estate(MoveOptions options) {
        this.options = options;
        this.destination = new RecordCluster("new", options.offsetsRetention());
        this.worker = new MirrorWorker(source, destination, options.mirrorLag());
        addBrokers(source, MoveOptions.SOURCE_SUBNET);
        source.service = options.setup().source();
        createTopicsAndClients();
        source.authorizer.acls.addAll(List.of(
                Authorizer.createAcl(Client.PRINCIPAL, AclPermissionType.ALLOW, AclOperation.ALL, "*"),
                Authorizer.createAcl(ANALYST, AclPermissionType.ALLOW, AclOperation.READ, "*"),
                Authorizer.createAcl(ANALYST, AclPermissionType.DENY, AclOperation.READ, "p*")));
        if (options.isIntoExisting()) {
            addBrokers(destination, MoveOptions.DESTINATION_SUBNET);
            destination.largestNewSizeLimit = 8 << 20;
            destination.createTopic(OTHER_TENANT, 1, options.brokers(), Map.of());
            destination.getOrCreateGroup(OTHER_TENANT).assignment =
                    Optional.of(Set.of(new TopicPartition(OTHER_TENANT, 0)));
        }
    }

    private void addBrokers(RecordCluster cluster, String subnet) {
        for (int id = 1; id <= options.brokers(); id++) {
            String host = subnet + id;
            cluster.brokers.put(
                    id,
                    new Machine(
                            host,
                            "r" + id,
                            Map.of(
                                    "node.id", String.valueOf(id),
                                    "process.roles", "broker,controller",
                                    "controller.listener.names", "CONTROLLER",
                                    "listeners", "PLAINTEXT://" + host + ":9092,CONTROLLER://" + host + ":9093",
                                    "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                                    "super.users", "User:ANONYMOUS")));
        }
    }

    private void createTopicsAndClients() {
        source.createTopic(ORDERS, 2, options.brokers(), Map.of());
        source.createTopic(AUDIT, 1, options.brokers(), Map.of("segment.ms", "3600000"));
        source.createTopic(
                PROFILES,
                1,
                options.brokers(),
                Map.of(
                        "cleanup.policy",
                        "compact",
                        "segment.ms",
                        "600000",
                        "delete.retention.ms",
                        String.valueOf(options.tombstoneRetention().toMillis())));
        addClient("shop", List.of(), List.of(ORDERS, PROFILES)).isTransactional = options.usesTransactions();
        Client gateway = addClient("gateway", List.of(), List.of(AUDIT));
        Client mail = addClient("mail", List.of(ORDERS), List.of());
        Client archive = addClient("archive", List.of(AUDIT, PROFILES), List.of());
        List.of(gateway, archive).forEach(client -> client.hasWebhook = options.hasWebhook());
        if (options.hasProcessor()) {
            source.createTopic(INVOICES, 1, options.brokers(), Map.of());
            addClient("billing", List.of(ORDERS), List.of(INVOICES));
            archive.reads.add(INVOICES);
        }
        if (options.hasDeadLetters()) {
            source.createTopic(DEAD_LETTERS, 1, options.brokers(), Map.of());
            List.of("till", "kiosk").forEach(name -> addClient(name, List.of(), List.of(DEAD_LETTERS)));
            archive.reads.add(DEAD_LETTERS);
        }
        if (options.hasCheckpoints()) {
            addClient("flink", List.of(ORDERS), List.of()).checkpoints = Optional.of(new Checkpoints());
        }
        if (options.hasSecondWriter()) {
            addClient("till", List.of(), List.of(AUDIT));
        }
        if (options.hasCache()) {
            addClient("search", List.of(PROFILES), List.of()).isCache = true;
        }
        if (options.hasApplications()) {
            declared.addAll(clients);
            declared.removeAll(options.declaresAll() ? Set.of() : Set.of(gateway, mail));
        }
    }

    private Client addClient(String name, List<String> reads, List<String> written) {
        Client client = new Client(name, reads, written);
        client.readOnly(List.of(source));
        client.startProducers(source, topic -> true);
        clients.add(client);
        return client;
    }

    Stream<RecordTopic> listMovedTopics() {
        return source.topics.values().stream().filter(topic -> !stayingTopics.containsKey(topic.name));
    }

    Optional<Client> findClient(String name) {
        return clients.stream().filter(client -> client.name.equals(name)).findFirst();
    }

    RecordCluster getCluster(String name) {
        return name.equals(source.name) ? source : destination;
    }

    RecordCluster getOther(RecordCluster cluster) {
        return cluster.equals(source) ? destination : source;
    }
}
