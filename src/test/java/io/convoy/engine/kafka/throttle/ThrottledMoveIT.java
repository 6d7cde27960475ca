package io.convoy.engine.kafka.throttle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.connection.LiveCluster;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.model.Replicas;
import io.convoy.engine.kafka.model.Traffic;
import io.convoy.engine.kafka.partitions.MovePartitionsHandler;
import io.convoy.lab.kafkaclients.KafkaWitness;
import io.convoy.lab.kafkaclients.TopicLoadSpec;
import io.convoy.lab.kafkaclients.TopicLoader;
import io.convoy.lab.kafkaclients.WitnessedRecords;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.nodes.TestKafka;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.execution.notes.Tuning;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.plan.model.KafkaStep.MovePartitions;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** Partitions of a real cluster move under a throttle: through the death of a Convoy and of a broker, until nothing is left. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(900)
@Tag("kafka")
class ThrottledMoveIT {

    /** Brokers measure a rate over eleven seconds, and let all of these through at once; over two it can be seen sooner. */
    private static final Map<String, String> MEASURED_SHORTLY = Map.of("replication.quota.window.num", "2");

    private static final KafkaLayout SOURCE = TestKafka.SOURCE.withSettings(MEASURED_SHORTLY);
    private static final KafkaLayout DESTINATION = TestKafka.DESTINATION.withSettings(MEASURED_SHORTLY);
    private static final List<Integer> OLD = List.of(1, 2, 3);
    private static final List<Integer> FRESH = List.of(101, 102, 103);
    private static final long RATE = ByteSize.parse("1MiB").bytes();
    private static final MovePartitions FORWARD = new MovePartitions(OLD, FRESH, true, 1, Optional.of(RATE));
    private static final MovePartitions BACK = new MovePartitions(FRESH, OLD, true, 1, Optional.of(RATE));

    private static final ThrottleSetting SENDING = ThrottleSetting.ofTopic("load-1", ThrottleSetting.LEADER_REPLICAS);
    private static final ThrottleSetting RECEIVING =
            ThrottleSetting.ofTopic("load-1", ThrottleSetting.FOLLOWER_REPLICAS);

    /** The owner's own settings, which Convoy must leave unchanged. */
    private static final Map<ThrottleSetting, Optional<String>> OWNERS = Map.of(
            sendingRate(1),
            Optional.of("7000000"),
            sendingRate(2),
            Optional.of("7000000"),
            sendingRate(3),
            Optional.of("7000000"),
            SENDING,
            Optional.of("9:77"));

    private static LabCluster source;
    private static KafkaRig rig;
    private static KafkaWitness witness;
    private static Admin admin;

    @BeforeAll
    static void startBothSides() throws ExecutionException, InterruptedException {
        TestLab.stopSource();
        TestKafka.deleteNodes();
        source = start(SOURCE);
        TopicLoader.load(SOURCE.bootstrapServers(), new TopicLoadSpec("load", 1, 2, ByteSize.parse("48MiB")));
        admin = Admin.create(Map.of(
                AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG,
                SOURCE.bootstrapServers() + "," + DESTINATION.bootstrapServers()));
        createPairs();
        KafkaWitness.createTopic(SOURCE.bootstrapServers(), 3);
        witness = KafkaWitness.start(SOURCE.bootstrapServers(), 100);
        // After all topics are there: Kafka would place some of their replicas on the new brokers.
        start(DESTINATION);
        rig = new KafkaRig(SOURCE, DESTINATION);
        live().withAdmin(ThrottleConfigAdmin::new).writeSettings(OWNERS);
    }

    private static LabCluster start(KafkaLayout layout) {
        LabCluster cluster = TestLab.lab().defineKafkaCluster(layout.cluster(), layout.orders());
        cluster.start();
        return cluster;
    }

    /** Partitions of which some are under min.insync.replicas as soon as any old broker is down. */
    private static void createPairs() throws ExecutionException, InterruptedException {
        NewTopic pairs = new NewTopic("pairs", Map.of(0, List.of(1, 2), 1, List.of(2, 3), 2, List.of(3, 1)));
        pairs.configs(Map.of("min.insync.replicas", "2"));
        admin.createTopics(List.of(pairs)).all().get();
    }

    @AfterAll
    static void endEverything() {
        witness.close();
        rig.close();
        admin.close();
        TestKafka.deleteNodes();
    }

    /** 24 MiB within ten minutes, of which the loader needed but a few seconds. */
    @Test
    @Order(0)
    void clientWriteRatesAreDerivedFromOffsetsAndSizes() {
        Traffic traffic = live().readTraffic(rig.readView(), Instant.now());

        long loaded = traffic.writeRates().getOrDefault(new PartitionId("load-1", 0), 0L);
        assertThat(loaded).isBetween(30_000L, 54_000L);
        assertThat(traffic.findPartitionsFasterThan(RATE)).isEmpty();
        assertThat(traffic.findPartitionsFasterThan(loaded)).contains(new PartitionId("load-1", 0));
    }

    @Test
    @Order(0)
    void theGroupsThatReadAPartitionAreCounted() {
        await().atMost(Duration.ofMinutes(3)).untilAsserted(() -> assertThat(
                        live().readTraffic(rig.readView(), Instant.now()).groupCounts())
                .containsEntry(new PartitionId(KafkaWitness.TOPIC, 0), 1)
                .doesNotContainKey(new PartitionId("load-1", 0)));
    }

    @Test
    @Order(1)
    void aCopyIsHeldToItsRateByExplicitLists() {
        witness.beginPhase("throttled");
        MovePartitionsHandler mover = rig.newReassignmentHandler();
        rig.pollUntil(mover, FORWARD, outcome -> received(crossing()) > RATE);

        Map<PartitionId, BrokerId> copies = crossing();
        long before = received(copies);
        long lag = lag();
        long began = System.nanoTime();
        await().during(Duration.ofSeconds(5)).atMost(Duration.ofMinutes(3)).until(() -> {
            rig.pollUntil(mover, FORWARD, outcome -> true);
            return true;
        });
        double aSecond = (received(copies) - before) / ((System.nanoTime() - began) / 1e9) / copies.size();

        System.out.printf("Throttled to %d bytes a second: %.0f were received for each copy%n", RATE, aSecond);
        assertThat(aSecond).isBetween(0.3 * RATE, 1.5 * RATE);
        assertThat(lag()).as("bytes that are still to be copied").isBetween(1L, lag - 1);
        assertThat(set(SENDING)).hasValueSatisfying(list -> assertThat(list).matches("9:77(,[01]:[123])+"));
        assertThat(set(RECEIVING)).hasValueSatisfying(list -> assertThat(list).matches("[01]:10[123](,[01]:10[123])*"));
        assertThat(set(sendingRate(sender()))).hasValue(Long.toString(RATE));
    }

    @Test
    @Order(2)
    void theThrottleIsStoredForTheNextInstanceAndKeptWhileItsRunExists() {
        Outcome outcome = rig.pollUntil(rig.newReassignmentHandler(), FORWARD, Outcome.Waiting.class::isInstance);

        assertThat(detail(outcome)).contains("throttled to 1MiB a second per broker");
        assertThat(rig.throttleLedger().findThrottle(rig.cluster().name()))
                .hasValueSatisfying(held -> assertThat(held.run()).isEqualTo(StepDriver.RUN));
        rig.reconcileThrottle(Optional.of(new RunState.Running(0)));
        rig.reconcileThrottle(Optional.of(new RunState.Running(0).paused("by the test")));
        assertThat(currentSettings()).isNotEqualTo(OWNERS);
    }

    @Test
    @Order(3)
    void noBatchBeginsWhileAPartitionIsUnderMinInSyncReplicas() {
        witness.beginPhase("a broker is down");
        MovePartitionsHandler mover = rig.newReassignmentHandler();
        int lost = sender();
        source.nodes().get(lost - 1).kill();

        Outcome outcome = rig.pollUntil(mover, FORWARD, told -> detail(told).contains("below min.insync.replicas"));
        rig.pollUntil(
                mover, FORWARD, told -> reassigned().isEmpty() && !detail(told).contains("throttle"));
        Map<PartitionId, List<BrokerId>> before = assignment();
        await().during(Duration.ofSeconds(3)).atMost(Duration.ofMinutes(3)).until(() -> {
            rig.pollUntil(mover, FORWARD, told -> detail(told).contains("below min.insync.replicas"));
            return reassigned().isEmpty();
        });

        assertThat(detail(outcome)).contains("pairs-").contains("waits");
        assertThat(rig.throttleLedger().findThrottle(rig.cluster().name()))
                .as("what could not be taken from the broker that is down")
                .hasValueSatisfying(held -> assertThat(held.brokerIds()).containsExactly("" + lost))
                .hasValueSatisfying(held -> assertThat(held.entries()).isEmpty());
        assertThat(assignment()).isEqualTo(before);
        assertThat(onlyArrived(before)).isLessThan(before.size());
    }

    @Test
    @Order(4)
    void theMoveContinuesOnceThePartitionsHaveHealedAndLeavesNoThrottleBehind() {
        source.nodes().stream().filter(node -> !node.isRunning()).forEach(source::startNode);
        witness.beginPhase("moving on");

        Outcome end = rig.pollUntil(rig.newReassignmentHandler(), FORWARD, Outcome.Done.class::isInstance);

        assertThat(((Outcome.Done) end).evidence()).contains("Read back: no throttle of this move is left");
        assertThat(currentSettings()).isEqualTo(OWNERS);
        assertThat(rig.throttleLedger().listThrottledClusters()).isEmpty();
        assertThat(onlyArrived(assignment())).isEqualTo(assignment().size());
    }

    @Test
    @Order(5)
    void aThrottleWhoseRunIsGoneIsRemovedInMidCopy() {
        witness.beginPhase("moving back");
        rig.pollUntil(
                rig.newReassignmentHandler(), BACK, outcome -> !reassigned().isEmpty());
        assertThat(currentSettings()).isNotEqualTo(OWNERS);
        assertTuningReachesTheRunningCopy();

        // Like the monitor, checks again if a lagging broker returns an outdated value.
        await().atMost(Duration.ofMinutes(3)).until(() -> {
            rig.reconcileThrottle(Optional.empty());
            return rig.throttleLedger().listThrottledClusters().isEmpty();
        });

        assertThat(currentSettings()).isEqualTo(OWNERS);
    }

    @Test
    @Order(6)
    void noRecordWasLostDuplicatedOrReordered() {
        WitnessedRecords.assertFlawless(witness);
    }

    /** Each poll has a new handler, as after a crash. */
    private static void assertTuningReachesTheRunningCopy() {
        Tuning.update(rig.notes(), Tuning.Source.OPERATOR, Optional.of(RATE / 7));
        rig.pollUntil(rig.newReassignmentHandler(), BACK, outcome -> true);

        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertThat(currentSettings())
                .containsValue(Optional.of(Long.toString(RATE / 7)))
                .doesNotContainValue(Optional.of(Long.toString(RATE))));
    }

    private static LiveCluster live() {
        return rig.connections().getCluster(rig.cluster());
    }

    private static ThrottleSetting sendingRate(int broker) {
        return ThrottleSetting.ofBroker(new BrokerId(broker), ThrottleSetting.LEADER_RATE);
    }

    /** The old broker that leads what is being copied. */
    private static int sender() {
        return rig.readView().partitions().stream()
                .map(PartitionState::replicas)
                .filter(Replicas::isBeingReassigned)
                .flatMap(replicas -> replicas.leader().stream())
                .map(BrokerId::value)
                .findFirst()
                .orElseThrow();
    }

    private static String detail(Outcome outcome) {
        return outcome instanceof Outcome.Waiting waiting ? waiting.progress().detail() : "";
    }

    /**
     * Returns the partitions of the loaded topic that are crossing the link, with their receivers. Each broker gets one
     * at a time.
     */
    private static Map<PartitionId, BrokerId> crossing() {
        Map<PartitionId, BrokerId> crossing = new TreeMap<>();
        rig.readView().partitions().stream()
                .filter(partition -> partition.id().topic().equals("load-1")
                        && partition
                                .replicas()
                                .leader()
                                .filter(leader -> OLD.contains(leader.value()))
                                .isPresent())
                .forEach(partition -> partition.replicas().adding().forEach(to -> crossing.put(partition.id(), to)));
        return crossing;
    }

    private static long received(Map<PartitionId, BrokerId> copies) {
        try {
            var described = admin.describeLogDirs(FRESH).allDescriptions().get();
            return copies.entrySet().stream()
                    .flatMap(copy -> described.getOrDefault(copy.getValue().value(), Map.of()).values().stream()
                            .flatMap(directory -> directory.replicaInfos().entrySet().stream())
                            .filter(replica -> replica.getKey().partition()
                                            == copy.getKey().partition()
                                    && replica.getKey()
                                            .topic()
                                            .equals(copy.getKey().topic())))
                    .mapToLong(replica -> replica.getValue().size())
                    .sum();
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError(e);
        }
    }

    /** Bytes that the copy lacks. */
    private static long lag() {
        Throttle held = rig.throttleLedger().findThrottle(rig.cluster().name()).orElseThrow();
        return live().withAdmin(ReplicaLagReader::new)
                .readLagBytes(ThrottledCopy.of(held, rig.readView()))
                .orElseThrow();
    }

    private static Collection<PartitionId> reassigned() {
        return rig.readView().partitions().stream()
                .filter(partition -> partition.replicas().isBeingReassigned())
                .map(PartitionState::id)
                .toList();
    }

    private static Map<PartitionId, List<BrokerId>> assignment() {
        Map<PartitionId, List<BrokerId>> assignment = new TreeMap<>();
        rig.readView()
                .partitions()
                .forEach(partition ->
                        assignment.put(partition.id(), partition.replicas().assigned()));
        return assignment;
    }

    private static long onlyArrived(Map<PartitionId, List<BrokerId>> assignment) {
        return assignment.values().stream()
                .filter(brokers -> brokers.stream().allMatch(broker -> FRESH.contains(broker.value())))
                .count();
    }

    private static Optional<String> set(ThrottleSetting setting) {
        return live().withAdmin(ThrottleConfigAdmin::new)
                .readSettings(List.of(setting), rig.readView())
                .valueOf(setting);
    }

    /** Everything that throttles replication anywhere in the cluster. */
    private static Map<ThrottleSetting, Optional<String>> currentSettings() {
        KafkaView view = rig.readView();
        Collection<ThrottleSetting> all = new TreeSet<>();
        view.brokers().forEach(broker -> {
            all.add(ThrottleSetting.ofBroker(broker.id(), ThrottleSetting.LEADER_RATE));
            all.add(ThrottleSetting.ofBroker(broker.id(), ThrottleSetting.FOLLOWER_RATE));
        });
        view.partitions().forEach(partition -> {
            all.add(ThrottleSetting.ofTopic(partition.id().topic(), ThrottleSetting.LEADER_REPLICAS));
            all.add(ThrottleSetting.ofTopic(partition.id().topic(), ThrottleSetting.FOLLOWER_REPLICAS));
        });
        Map<ThrottleSetting, Optional<String>> currentSettings =
                new TreeMap<>(live().withAdmin(ThrottleConfigAdmin::new)
                        .readSettings(all, view)
                        .values());
        currentSettings.values().removeIf(Optional::isEmpty);
        return currentSettings;
    }
}
