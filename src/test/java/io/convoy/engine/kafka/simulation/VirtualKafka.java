package io.convoy.engine.kafka.simulation;

import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;

/** The brokers, topics and settings of one cluster, with KRaft or ZooKeeper. */
final class VirtualKafka {

    static final String CLUSTER_ID = "virtual-kafka-cluster-A";
    static final String CORDON = "cordoned.log.dirs";
    static final String MIN_IN_SYNC = "min.insync.replicas";
    static final int DEFAULT_MIN_IN_SYNC = 2;

    private static final Duration CATCH_UP_TIME = Duration.ofMinutes(1);

    record Topic(String name, Uuid id, List<VirtualPartition> partitions) {}

    final Map<Integer, Node> registered = new HashMap<>();
    final Set<Integer> live = new TreeSet<>();
    final Network network = new Network();
    final KraftQuorum quorum = new KraftQuorum(network);
    final Map<String, Topic> topics = new LinkedHashMap<>();
    final Map<Integer, Machine> brokers = new TreeMap<>();
    final Map<ConfigResource, Map<String, String>> dynamicSettings = new HashMap<>();
    final Map<ClientQuotaEntity, Map<String, Double>> quotas = new HashMap<>();
    final VirtualReplication replication = new VirtualReplication(this);

    /** These topics are deleted right after the next listing has named them. */
    final Set<String> deletedAfterListing = new TreeSet<>();

    /** The brokers whose disks something other than Kafka has filled. */
    final Set<Integer> fullDisks = new TreeSet<>();

    /** An ACL denies Convoy these topics, whether or not they exist. */
    final Set<String> hiddenTopics = new TreeSet<>();

    /** The ids of the servers whose machines a fault has destroyed. */
    final Set<Integer> lostMachines = new TreeSet<>();

    MetadataService metadata = quorum;
    String version = "3.9.2";
    boolean hasRacks = true;
    Runnable advanceClients = () -> {};
    Consumer<VirtualPartition> onInSyncReplicasDropped = partition -> {};

    private final Random random;
    private boolean hasController;

    VirtualKafka(Random random) {
        this.random = random;
    }

    boolean usesZooKeeper() {
        return !metadata.equals(quorum);
    }

    /** Compares the brokers' version with a release such as {@code 4.3}. */
    boolean isAtLeast(String release) {
        return version.compareTo(release) >= 0;
    }

    boolean hasController() {
        return hasController;
    }

    /** Brings clients and copies up to the present. */
    void advance() {
        advanceClients.run();
        replication.advance();
    }

    /** Changes machines, links or voters, and lets the controller react. */
    void change(Runnable change) {
        advance();
        change.run();
        metadata.elect();
        boolean hadController = hasController;
        hasController = brokers.values().stream().anyMatch(metadata::isServing);
        if (!hasController) {
            return;
        }
        List.copyOf(live).stream().filter(id -> !hasSession(id)).forEach(this::fence);
        brokers.values().stream()
                .filter(broker -> metadata.isServing(broker) && (!hadController || !live.contains(broker.id)))
                .forEach(this::register);
    }

    void addBroker(int id, String host, String rack, Map<String, String> settings) {
        Machine machine = new Machine(id, host, false, settings);
        machine.settings.put("broker.rack", rack);
        addMachine(machine);
    }

    void addMachine(Machine machine) {
        change(() -> {
            network.machines.put(machine.address, machine);
            lostMachines.remove(machine.id);
            if (machine.isBroker()) {
                machine.settings.putIfAbsent("log.dirs", "/data");
                brokers.put(machine.id, machine);
            }
        });
    }

    void deleteMachine(Machine machine) {
        change(() -> {
            machine.isEnabled = false;
            network.machines.remove(machine.address);
            if (brokers.remove(machine.id, machine)) {
                listPartitionsOn(machine.id).forEach(partition -> {
                    partition.logs.delete(machine.id);
                    partition.missingBytes.put(machine.id, (double) partition.size);
                    replication.reassigned.add(partition);
                });
            }
        });
    }

    /** Shuts the machine down in order, and starts it again later. */
    void reboot(Machine machine, Duration downtime) {
        change(() -> machine.outages++);
        VirtualTime.after(downtime, () -> change(() -> machine.outages--));
    }

    private boolean hasSession(int id) {
        Machine broker = brokers.get(id);
        return broker != null
                && (metadata.isServing(broker) || VirtualTime.now().isBefore(broker.sessionEnd));
    }

    void fence(int id) {
        live.remove(id);
        listPartitionsOn(id).forEach(partition -> partition.leaveInSync(id));
        if (usesZooKeeper()) {
            registered.remove(id);
        }
    }

    private void register(Machine broker) {
        registered.put(
                broker.id,
                new Node(broker.id, broker.address, MigrationNodes.DEFAULT_PORT, broker.settings.get("broker.rack")));
        live.add(broker.id);
        listPartitionsOn(broker.id)
                .filter(partition -> partition.leader == VirtualPartition.NO_LEADER)
                .forEach(VirtualPartition::electFirstInSync);
        VirtualTime.after(CATCH_UP_TIME, () -> {
            advance();
            catchUp(broker.id);
        });
    }

    /** Brings the broker's replicas back in sync, and the followers that were waiting for it. */
    private void catchUp(int id) {
        listPartitionsOn(id).forEach(partition -> partition.replicas.stream()
                .filter(broker -> (broker == id || partition.leader == id) && !partition.slowFollowers.contains(broker))
                .forEach(partition::joinInSync));
    }

    boolean isResponding(int id) {
        return areConnected(id, id);
    }

    boolean areConnected(int firstId, int secondId) {
        Machine first = brokers.get(firstId);
        Machine second = brokers.get(secondId);
        return first != null && second != null && network.areConnected(first, second);
    }

    boolean isNew(int id) {
        Machine broker = brokers.get(id);
        return broker != null && broker.isNew;
    }

    boolean isCordoned(int id) {
        return getSettings(ConfigResource.Type.BROKER, id).containsKey(CORDON);
    }

    int getMinInSync(String topic) {
        String value = getSettings(ConfigResource.Type.TOPIC, topic).get(MIN_IN_SYNC);
        return value == null ? DEFAULT_MIN_IN_SYNC : Integer.parseInt(value);
    }

    Node getNode(int id) {
        Node node = registered.get(id);
        return node == null ? new Node(id, "", -1) : node;
    }

    Topic createTopic(String name, int partitions, int replicationFactor) {
        return createTopic(name, place(partitions, replicationFactor));
    }

    /** Places each partition on random live brokers, in different racks if possible, whether they are old or new. */
    List<List<Integer>> place(int partitions, int replicationFactor) {
        List<Integer> usable = new ArrayList<>(live);
        usable.removeIf(this::isCordoned);
        if (usable.size() < replicationFactor) {
            throw new InvalidReplicationFactorException("Only " + usable + " are available");
        }
        Collections.shuffle(usable, random);
        List<List<Integer>> assignment = new ArrayList<>();
        for (int partition = 0; partition < partitions; partition++) {
            Collections.rotate(usable, 1);
            Set<String> racks = new HashSet<>();
            assignment.add(Stream.concat(
                            usable.stream()
                                    .filter(broker -> racks.add(getNode(broker).rack())),
                            usable.stream())
                    .distinct()
                    .limit(replicationFactor)
                    .toList());
        }
        return assignment;
    }

    Topic createTopic(String name, List<List<Integer>> assignment) {
        if (topics.containsKey(name)) {
            throw new TopicExistsException(name);
        }
        if (!usesZooKeeper()) {
            assignment.forEach(replicas -> requireUsable(replicas, replicas));
        }
        Topic topic = new Topic(name, new Uuid(random.nextLong(), random.nextLong()), new ArrayList<>());
        assignment.forEach(replicas -> addPartition(topic, replicas));
        topics.put(name, topic);
        return topic;
    }

    void addPartition(Topic topic, List<Integer> replicas) {
        topic.partitions()
                .add(new VirtualPartition(
                        new TopicPartition(topic.name(), topic.partitions().size()), replicas, this));
    }

    void deleteTopic(String name) {
        getTopic(name).partitions().forEach(replication.reassigned::remove);
        topics.remove(name);
        dynamicSettings.remove(new ConfigResource(ConfigResource.Type.TOPIC, name));
    }

    Topic getTopic(String name) {
        return Optional.ofNullable(topics.get(name)).orElseThrow(() -> new UnknownTopicOrPartitionException(name));
    }

    VirtualPartition getPartition(TopicPartition id) {
        List<VirtualPartition> partitions = getTopic(id.topic()).partitions();
        if (id.partition() >= partitions.size()) {
            throw new UnknownTopicOrPartitionException(id.toString());
        }
        return partitions.get(id.partition());
    }

    Stream<VirtualPartition> listPartitions() {
        return topics.values().stream().flatMap(topic -> topic.partitions().stream());
    }

    Stream<VirtualPartition> listPartitionsOn(int broker) {
        return listPartitions().filter(partition -> partition.replicas.contains(broker));
    }

    void reassign(VirtualPartition partition, List<Integer> target, boolean isByOwner) {
        List<Integer> added = target.stream()
                .filter(broker -> !partition.replicas.contains(broker) || partition.adding.contains(broker))
                .toList();
        requireUsable(usesZooKeeper() ? added : target, added);
        partition.isMovedByOwner = isByOwner;
        partition.reassign(target);
        replication.reassigned.add(partition);
    }

    private void requireUsable(List<Integer> named, List<Integer> added) {
        if (!registered.keySet().containsAll(named) || added.stream().anyMatch(this::isCordoned)) {
            throw new InvalidReplicaAssignmentException("One of " + named + " is cordoned or not registered");
        }
    }

    /** Sets a dynamic setting, or deletes it if the value is null. */
    void configure(ConfigResource resource, String key, @Nullable String value) {
        dynamicSettings.computeIfAbsent(resource, unused -> new TreeMap<>()).compute(key, (unused, old) -> value);
    }

    Map<String, String> getSettings(ConfigResource.Type type, Object name) {
        return dynamicSettings.getOrDefault(new ConfigResource(type, name.toString()), Map.of());
    }
}
