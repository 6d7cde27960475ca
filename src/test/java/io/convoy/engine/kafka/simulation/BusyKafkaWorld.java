package io.convoy.engine.kafka.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ByteSize;
import io.convoy.inventory.importer.binding.InventoryReader;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.KafkaStep.LeaveClients;
import io.convoy.migration.plan.model.KafkaStep.MovePartitions;
import io.convoy.migration.plan.review.Planner;
import io.convoy.simulation.Beans;
import io.convoy.simulation.ConvoyLink;
import io.convoy.simulation.LongMove;
import io.convoy.simulation.LongMoveWorld;
import io.convoy.simulation.MoveFigures;
import io.convoy.simulation.VirtualTime;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

/** A shared-cluster move of a {@link VirtualKafka}, with the events of a production cluster. */
final class BusyKafkaWorld implements LongMoveWorld {

    private static final int PARTITIONS_PER_TOPIC = 20;
    private static final int REPLICAS = 3;
    private static final Duration REBOOT_TIME = Duration.ofMinutes(4);
    private static final Duration RETENTION = Duration.ofDays(3);

    private static final long LONGEST_POLL_DELAY_MILLIS = 3_000;

    /** A copy that shares the throttle with two others fetches this much in ten milliseconds. */
    private static final long BYTES_PER_MILLI_OF_DELAY = 70_000;

    private static final String INVENTORY = """
        apiVersion: convoy/v1
        kind: Inventory
        fleet: simulation
        defaults: {environment: production, provider: lab}
        clusters:
          - name: events
            kind: kafka
            version: 3.9.2
            metadata: {mode: kraft}
            datacenters: [{name: old, region: here, nodes: %s}]
            access: {contactPoints: ["127.47.1.1:9092"], jmx: {port: 7199}}
            target:
              strategy: kafka-shared-cluster
              throttle: 20MiB
              datacenters: [{name: new, replaces: old, region: elsewhere, nodes: %s}]
        """;

    final Beans beans = LongMove.createBeans("io.convoy.engine.kafka");
    final VirtualKafka kafka;

    private final int brokers;
    private final VirtualMachines machines;
    private final Random random;
    private final VirtualApplications applications;
    private final Cluster cluster;
    private final ChangePlan plan;

    /** The size of all replicas that have ever been placed on an old broker. */
    private double bytesToMove;

    private int createdTopics;
    private boolean hasMoveBegun;
    private boolean hasCutoverBegun;
    private boolean wereOldBrokersEmptyAtTheLastGate;

    BusyKafkaWorld(int brokers, int partitions, ByteSize meanPartitionSize, long seed) {
        this.brokers = brokers;
        random = new Random(seed);
        kafka = new VirtualKafka(random);
        machines = new VirtualMachines(kafka, beans.get(ConvoyLink.class));
        machines.beforeDeletion = this::assertUnused;
        applications = new VirtualApplications(kafka, brokers);
        cluster = new InventoryReader(ByteSize.parse("1MiB"))
                .readFleet(
                        INVENTORY
                                .formatted(describeNodes("old", 1), describeNodes("new", 2))
                                .getBytes(StandardCharsets.UTF_8),
                        ImportFormat.YAML,
                        "simulation")
                .clusters()
                .get(0);
        IntStream.rangeClosed(1, brokers).forEach(this::addOldBroker);
        kafka.createTopic("__consumer_offsets", Math.min(50, partitions / 10), REPLICAS);
        for (int topic = 0; topic < partitions / PARTITIONS_PER_TOPIC; topic++) {
            createTopic(PARTITIONS_PER_TOPIC, (long) (meanPartitionSize.bytes() * random.nextExponential()));
        }
        new VirtualAdmin(kafka, applications, beans.get(ConvoyLink.class)).install(beans, machines);
        plan = ((Planner) beans.get(beans.findType("SharedClusterPlanner"))).createPlan("simulation", cluster);
        assertThat(plan.isBlocked()).as("%s", plan.findings()).isFalse();
    }

    private List<String> describeNodes(String datacenter, int subnet) {
        return IntStream.rangeClosed(1, brokers)
                .mapToObj(number -> "{name: %1$s-%2$d, address: 127.47.%3$d.%2$d, rack: %1$s-r%4$d}"
                        .formatted(datacenter, number, subnet, number % REPLICAS))
                .toList();
    }

    private void addOldBroker(int id) {
        String host = "127.47.1." + id;
        kafka.addBroker(
                id,
                host,
                "old-r" + id % REPLICAS,
                Map.of(
                        "process.roles", "broker,controller",
                        "controller.listener.names", "CONTROLLER",
                        "listeners", "PLAINTEXT://" + host + ":9092,CONTROLLER://" + host + ":9093",
                        "min.insync.replicas", "2",
                        "socket.send.buffer.bytes", "-1"));
        if (id <= REPLICAS) {
            kafka.change(() -> kafka.quorum.voters.put(id, host));
        }
    }

    private void assertUnused(Machine deleted) {
        assertThat(kafka.listPartitionsOn(deleted.id).map(partition -> partition.id))
                .as("the replicas on the deleted %s", deleted)
                .isEmpty();
        assertThat(kafka.quorum.voters).doesNotContainKey(deleted.id);
    }

    /** Starts new and deleted topics, flapping replicas, reboots, and Kafka's periodic election of preferred leaders. */
    BusyKafkaWorld withOrdinaryLife(Duration rebootInterval) {
        createTopicsEvery(Duration.ofMinutes(20), Duration.ofHours(4));
        List<VirtualPartition> partitions = kafka.listPartitions().toList();
        for (int count = 0; count <= partitions.size() / 2_000; count++) {
            VirtualPartition partition = partitions.get(random.nextInt(partitions.size()));
            repeat(Duration.ofMinutes(3), () -> delayFollower(partition, Duration.ofSeconds(45)));
        }
        repeat(
                rebootInterval,
                () -> kafka.reboot(
                        Objects.requireNonNull(
                                kafka.brokers.get(List.copyOf(kafka.live).get(random.nextInt(kafka.live.size())))),
                        REBOOT_TIME));
        repeat(Duration.ofMinutes(5), () -> kafka.listPartitions()
                .filter(partition -> partition.leader != partition.replicas.get(0))
                .forEach(VirtualPartition::electPreferredLeader));
        return this;
    }

    /** Each topic is deleted again, in the middle of one of Convoy's scans. */
    void createTopicsEvery(Duration interval, Duration lifetime) {
        repeat(interval, () -> {
            if (kafka.live.stream()
                            .map(id -> kafka.getNode(id).rack())
                            .distinct()
                            .count()
                    >= REPLICAS) {
                VirtualKafka.Topic topic = createTopic(4, 1 << 20);
                VirtualTime.after(vary(lifetime), () -> {
                    applications.sendRequests(topic);
                    kafka.deletedAfterListing.add(topic.name());
                });
            }
        });
    }

    private VirtualKafka.Topic createTopic(int partitions, long partitionBytes) {
        VirtualKafka.Topic topic = kafka.createTopic(
                applications.names.get(random.nextInt(applications.names.size())) + "." + createdTopics++ + ".events",
                partitions,
                REPLICAS);
        for (VirtualPartition partition : topic.partitions()) {
            partition.size = (long) (partitionBytes * random.nextDouble(0.5, 1.5));
            partition.bytesPerSecond = Math.max(200, partition.size / RETENTION.toSeconds());
            bytesToMove += (double) partition.size
                    * partition.replicas.stream().filter(this::isOld).count();
        }
        applications.sendRequests(topic);
        return topic;
    }

    void delayFollower(VirtualPartition partition, Duration duration) {
        if (partition.inSync.size() >= REPLICAS) {
            List<Integer> followers = partition.inSync.stream()
                    .filter(broker -> broker != partition.leader)
                    .toList();
            partition.delayFollower(followers.get(random.nextInt(followers.size())), duration);
        }
    }

    private void repeat(Duration meanInterval, Runnable event) {
        VirtualTime.after(vary(meanInterval), () -> {
            kafka.replication.advance();
            event.run();
            repeat(meanInterval, event);
        });
    }

    private Duration vary(Duration mean) {
        return Duration.ofMillis((long) (mean.toMillis() * random.nextDouble(0.5, 1.5)));
    }

    private boolean isOld(int broker) {
        return broker <= brokers;
    }

    private boolean hasReplicasOnOldBrokers() {
        return kafka.listPartitions().anyMatch(partition -> isOld(Collections.min(partition.replicas)));
    }

    @Override
    public Cluster cluster() {
        return cluster;
    }

    @Override
    public ChangePlan plan() {
        return plan;
    }

    @Override
    public void act(Position position) {
        position.currentSteps(LeaveClients.class).forEach(step -> applications.restart());
    }

    /** No poll is left out while partitions must move, because Convoy samples their clients every few seconds. */
    @Override
    public Optional<Instant> findNextCompletion() {
        return hasMoveBegun && hasReplicasOnOldBrokers() ? Optional.of(VirtualTime.now()) : Optional.empty();
    }

    @Override
    public void assertSafe(Position position) {
        position.currentSteps(MovePartitions.class).forEach(step -> delayPoll());
        wereOldBrokersEmptyAtTheLastGate |=
                position.currentSteps(PointOfNoReturn.class).findAny().isPresent() && !hasReplicasOnOldBrokers();
        assertThat(kafka.hasController()).as("the quorum has a majority").isTrue();
        hasMoveBegun = position.startedSteps(MovePartitions.class).findAny().isPresent();
        hasCutoverBegun = position.startedSteps(LeaveClients.class).findAny().isPresent();
        assertThat(beans.get(RunStore.class)
                        .findActiveRun(cluster.name())
                        .map(run -> run.state().reason())
                        .orElse(""))
                .as("no correct client is reported, and no poll fails")
                .doesNotContain("may still depend", "stopped advancing", "next try", "No further partition");
    }

    /** Adds up to a tenth of a copy's time to a poll. That saves processor time, and makes the move somewhat slower. */
    private void delayPoll() {
        double meanBytes = kafka.replication.reassigned.stream()
                .mapToLong(partition -> partition.size)
                .average()
                .orElse(0);
        VirtualTime.sleep(Math.min(LONGEST_POLL_DELAY_MILLIS, (long) meanBytes / BYTES_PER_MILLI_OF_DELAY));
    }

    /** Runs the move, checks the cluster afterwards, and prints the figures. */
    MoveFigures move(String window) {
        LongMove move = new LongMove(beans, this, window);
        move.convoy().observeEveryMinuteWhile(() -> hasCutoverBegun);
        MoveFigures figures = move.run();
        double copiedPerData = kafka.replication.copiedBytes / bytesToMove;
        System.out.printf(
                "%s moved, copied / data %.3f, %s%n", new ByteSize((long) bytesToMove), copiedPerData, figures);
        assertThat(kafka.brokers.keySet()).hasSize(brokers).noneMatch(this::isOld);
        assertThat(kafka.listPartitions()
                        .filter(partition -> partition.replicas.size() != REPLICAS
                                || partition.replicas.stream()
                                                .map(id -> kafka.getNode(id).rack())
                                                .distinct()
                                                .count()
                                        != REPLICAS)
                        .map(partition -> partition.id))
                .as("the partitions without one replica in each rack")
                .isEmpty();
        assertThat(wereOldBrokersEmptyAtTheLastGate)
                .as("new topics were drained before the retirement")
                .isTrue();
        assertThat(kafka.quotas).isEmpty();
        assertThat(copiedPerData).isLessThanOrEqualTo(1.1);
        return figures;
    }
}
