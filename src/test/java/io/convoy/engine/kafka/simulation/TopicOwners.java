package io.convoy.engine.kafka.simulation;

import io.convoy.simulation.search.Choice;
import io.convoy.simulation.search.Chosen;
import io.convoy.simulation.search.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;

/** What the owners of topics, and other tools, do to a cluster during its move. */
final class TopicOwners {

    private static final String RETENTION = "retention.ms";
    private static final String DEFAULT_RETENTION =
            String.valueOf(Duration.ofDays(7).toMillis());

    private static final Choice TOPIC = Choice.of("topic", "orders", "orders", "audit");
    private static final Choice FACTOR = Choice.of("factor", 3, 2);
    private static final Choice NEW_FACTOR = Choice.of("factor", 3, 2, 1);
    private static final Choice PARTITIONS = Choice.of("partitions", 1, 3);
    private static final Choice SETTING =
            Choice.of("set", "retention.ms:86400000", "min.insync.replicas:1", "max.message.bytes:2000000");

    private final VirtualKafka kafka;
    private final RandomClients clients;
    private final Map<ConfigResource, Map<String, String>> settings = new HashMap<>();
    private int createdTopics;

    TopicOwners(VirtualKafka kafka, RandomClients clients) {
        this.kafka = kafka;
        this.clients = clients;
    }

    List<Fault> listFaults() {
        List<Fault> faults = new ArrayList<>(List.of(
                define("create-topic", this::createApplication, PARTITIONS, NEW_FACTOR),
                define(
                        "create-hidden-topic",
                        chosen -> kafka.hiddenTopics.add(createApplication(chosen)),
                        PARTITIONS,
                        NEW_FACTOR),
                define("delete-topic", this::deleteTopic, TOPIC),
                define(
                        "recreate-topic",
                        chosen -> {
                            deleteTopic(chosen);
                            createTopic(chosen.text(TOPIC), chosen);
                        },
                        TOPIC,
                        PARTITIONS,
                        FACTOR),
                define(
                        "add-partition",
                        chosen -> kafka.addPartition(
                                kafka.getTopic(chosen.text(TOPIC)),
                                kafka.place(1, getFirstPartition(chosen).factor).get(0)),
                        TOPIC),
                define("configure-topic", this::configureTopic, TOPIC, SETTING),
                define("reassign", this::reassign, TOPIC, FACTOR),
                define("cancel-reassignments", chosen -> kafka.listPartitions()
                        .filter(VirtualPartition::isBeingReassigned)
                        .forEach(this::cancel)),
                define("restart-clients", chosen -> clients.all.forEach(clients::restart))));
        if (kafka.metadata instanceof VirtualZooKeeper zooKeeper) {
            faults.add(define("misdirect-zookeeper-client", chosen -> zooKeeper.hasStrayClient = true));
        }
        return faults;
    }

    private Fault define(String name, Consumer<Chosen> action, Choice... parameters) {
        return Fault.of(name, chosen -> request(() -> action.accept(chosen)), parameters);
    }

    /** Sends a request to the controller, and returns whether it was accepted. */
    boolean request(Runnable change) {
        kafka.advance();
        if (!kafka.hasController()) {
            return false;
        }
        try {
            change.run();
            return true;
        } catch (ApiException e) {
            return false;
        }
    }

    /** Returns the dynamic settings as their owners have left them. */
    Map<String, String> getSettings(ConfigResource resource) {
        return settings.getOrDefault(resource, Map.of());
    }

    void applyRetention() {
        kafka.advance();
        kafka.listPartitions()
                .forEach(partition -> partition.logs.applyRetention(
                        Long.parseLong(kafka.getSettings(ConfigResource.Type.TOPIC, partition.id.topic())
                                .getOrDefault(RETENTION, DEFAULT_RETENTION))));
    }

    private String createApplication(Chosen chosen) {
        String topic = "late" + ++createdTopics;
        createTopic(topic, chosen);
        int earlierClients = clients.all.size();
        clients.addApplication(topic, 1, SharedClusterShape.BUSY, SharedClusterShape.BUSY);
        // The majority decides, because one client may have been forgotten.
        boolean haveMostMoved = 2
                        * clients.all.stream()
                                .filter(client -> client.hasNewBootstrapServers)
                                .count()
                > earlierClients;
        clients.all.stream().skip(earlierClients).forEach(client -> client.hasNewBootstrapServers = haveMostMoved);
        return topic;
    }

    private void createTopic(String name, Chosen chosen) {
        kafka.createTopic(name, chosen.number(PARTITIONS), chosen.number(FACTOR));
        if (chosen.number(FACTOR) <= VirtualKafka.DEFAULT_MIN_IN_SYNC) {
            configure(name, VirtualKafka.MIN_IN_SYNC, "1");
        }
    }

    private void deleteTopic(Chosen chosen) {
        kafka.deleteTopic(chosen.text(TOPIC));
        settings.remove(new ConfigResource(ConfigResource.Type.TOPIC, chosen.text(TOPIC)));
    }

    private void configureTopic(Chosen chosen) {
        String[] setting = chosen.text(SETTING).split(":", 2);
        configure(kafka.getTopic(chosen.text(TOPIC)).name(), setting[0], setting[1]);
    }

    private void configure(String topic, String key, String value) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        settings.computeIfAbsent(resource, unused -> new TreeMap<>()).put(key, value);
        kafka.configure(resource, key, value);
    }

    private void reassign(Chosen chosen) {
        VirtualPartition partition = getFirstPartition(chosen);
        kafka.reassign(partition, kafka.place(1, chosen.number(FACTOR)).get(0), true);
        partition.factor = chosen.number(FACTOR);
    }

    private void cancel(VirtualPartition partition) {
        boolean wasMovedByOwner = partition.isMovedByOwner;
        partition.isMovedByOwner = true;
        partition.cancelReassignment();
        if (wasMovedByOwner) {
            partition.factor = partition.replicas.size();
        }
    }

    private VirtualPartition getFirstPartition(Chosen chosen) {
        return kafka.getTopic(chosen.text(TOPIC)).partitions().get(0);
    }
}
