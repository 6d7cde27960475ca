package io.convoy.engine.kafka.twoclusters;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.connection.LiveTopicLogs;
import io.convoy.engine.kafka.connection.TopicLogs;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.offsets.ContentSampler;
import io.convoy.engine.kafka.offsets.GroupMove;
import io.convoy.engine.kafka.offsets.GroupOffsetMover;
import io.convoy.engine.kafka.offsets.MirrorRoute;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Endpoint;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.LabProvisioner;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/**
 * Measures rereads and pauses with Convoy's offsets and with those of a plain MirrorMaker. Both copy the same source at
 * the same time, across a round trip of 70 ms, and twin groups stop at the same offsets. Each value is its record's
 * number within the partition. The benchmark asserts exactness, but no timings.
 */
class GroupOffsetsBenchmark {
    private static final int LAG = Integer.getInteger("convoy.lag", 2_000_000);
    private static final int PARTITIONS = Integer.getInteger("convoy.partitions", 2_000);
    private static final int TRANSACTION = 10_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(8);
    private static final String HOST = "127.22.1.1";
    private static final Map<String, String> ONE_BROKER = Map.of(
            "default.replication.factor",
            "1",
            "min.insync.replicas",
            "1",
            "offsets.topic.replication.factor",
            "1",
            "transaction.state.log.replication.factor",
            "1",
            "transaction.state.log.min.isr",
            "1");
    private static final MirrorRoute ROUTE = new MirrorRoute("dc_from", "dc_to", "");
    private static final Map<String, Integer> TOPICS = Map.of("long", 1, "live", 6, "wide", PARTITIONS);

    private final TextRecords source = new TextRecords(
            KafkaLayout.newCluster("ledger", "dc_from", "127.22.1", 1).withSettings(sourceSettings()));
    private final TextRecords destination = new TextRecords(
            KafkaLayout.newCluster("ledger", "dc_to", "127.22.2", 1).withSettings(ONE_BROKER));
    private final KafkaRig rig = new KafkaRig(source.cluster(), destination.cluster(), MirrorMakerPlanBuilder.STRATEGY)
            .withAccess(toAccess(HOST, 9096), Optional.of(toAccess("127.22.2.1", 9092)));
    private final GroupOffsetMover mover = new GroupOffsetMover(rig.connections());

    @Test
    @SuppressWarnings("try") // The proxy works on threads of its own.
    void measureRereadsAndPauses() throws Exception {
        TestLab.stopSource();
        KafkaClusterPair.deleteNodes();
        ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();
        try (rig;
                DelayingProxy proxy = new DelayingProxy(HOST, 9096, 9095, Duration.ofMillis(70))) {
            startCluster(source);
            startCluster(destination);
            try (KafkaProducer<String, String> producer = source.createProducer("load")) {
                fillSource(producer);
                startMirrors();
                AtomicInteger next = new AtomicInteger();
                var unused = load.scheduleWithFixedDelay(
                        () -> TextRecords.write(producer, true, numbers("live", next.getAndAdd(20), 20)),
                        0,
                        200,
                        TimeUnit.MILLISECONDS);
                awaitCopies();
                for (int round = 1; round <= 3; round++) {
                    measure("current-" + round, "live", 0);
                    measure("lagging-" + round, "long", 50_000 + round);
                    measure("far-" + round, "long", LAG + round);
                    measure("wide-" + round, "wide", 50 + round);
                }
                measureSample();
            }
        } finally {
            load.shutdownNow();
            KafkaClusterPair.deleteNodes();
        }
    }

    private static Map<String, String> sourceSettings() {
        Map<String, String> settings = new HashMap<>(ONE_BROKER);
        String listeners = "PLAINTEXT://" + HOST + ":9092,CONTROLLER://" + HOST + ":9093,FAR://" + HOST;
        settings.put("listeners", listeners + ":9095");
        settings.put("advertised.listeners", listeners + ":9096");
        settings.put("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,FAR:PLAINTEXT");
        return settings;
    }

    private static Access toAccess(String host, int port) {
        return new Access(List.of(new Endpoint(host, port)), Optional.empty(), Optional.empty());
    }

    private static void startCluster(TextRecords records) {
        TestLab.lab()
                .defineKafkaCluster(
                        records.cluster().cluster(), records.cluster().orders())
                .start();
        TOPICS.forEach((topic, partitions) ->
                records.call(admin -> admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1)))
                        .all()));
    }

    private static void fillSource(KafkaProducer<String, String> producer) {
        for (int first = 0; first < LAG + 10 * TRANSACTION; first += TRANSACTION) {
            TextRecords.write(producer, false, numbers("long", first, 10));
            TextRecords.write(producer, true, numbers("long", first, TRANSACTION));
        }
        TextRecords.write(producer, true, numbers("wide", 0, 100));
        System.out.println(Instant.now() + " The source is filled");
    }

    private static Stream<ProducerRecord<String, String>> numbers(String topic, int first, int count) {
        int partitions = requireNonNull(TOPICS.get(topic));
        return IntStream.range(0, count * partitions)
                .mapToObj(index ->
                        new ProducerRecord<>(topic, index / count, null, String.valueOf(first + index % count)));
    }

    /** The plain MirrorMaker has its defaults, except that it reads committed records and syncs groups every second. */
    private void startMirrors() {
        TwoClusterMigration migration = new TwoClusterMigration(MigrationNodes.of(rig.cluster()), Optional.empty());
        ProvisionNodes convoy = new MirrorSettings(migration).startStep();
        Map<String, String> settings = new HashMap<>(convoy.settings());
        settings.keySet()
                .removeIf(key -> !key.endsWith("replication.factor")
                        && !key.equals("listeners")
                        && !key.startsWith("dedicated."));
        settings.putAll(Map.of(
                "clusters", "plain, copy",
                "plain.bootstrap.servers", HOST + ":9096",
                "copy.bootstrap.servers", destination.cluster().bootstrapServers(),
                "plain->copy.enabled", "true",
                "plain->copy.topics", "long, live",
                "plain->copy.groups", "plain-.*",
                "copy->plain.emit.heartbeats.enabled", "false",
                "plain.consumer.isolation.level", "read_committed",
                "sync.group.offsets.enabled", "true"));
        Stream.of("sync.group.offsets", "emit.checkpoints")
                .forEach(task -> settings.put(task + ".interval.seconds", "1"));
        // MirrorMaker knows the groups from its start, so that no restart of its tasks counts against it.
        for (int round = 1; round <= 3; round++) {
            for (String group : List.of("current", "lagging", "far")) {
                source.commit(
                        "plain-" + group + "-" + round,
                        Map.of(
                                new TopicPartition(group.equals("current") ? "live" : "long", 0),
                                new OffsetAndMetadata(0)));
            }
        }
        PlannedNode node = new PlannedNode(
                "plain-mirror",
                convoy.nodes().get(0).rack(),
                Optional.of("127.22.2.2"),
                Optional.empty(),
                Optional.empty());
        for (ProvisionNodes step : List.of(
                convoy, new ProvisionNodes("dc_to", convoy.software(), convoy.version(), List.of(node), settings))) {
            NodeOrder order = NodeOrder.of(rig.cluster(), step, step.nodes().get(0));
            LabProvisioner provisioner = TestLab.provisioner();
            await().atMost(TIMEOUT).until(() -> provisioner.provide(order), ProvisionState.Present.class::isInstance);
        }
    }

    private void awaitCopies() {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(5))
                .ignoreException(UnreachableKafkaException.class)
                .until(() -> {
                    Map<PartitionId, Long> ends = open("dc_to").readStableOffsets();
                    return ends.values().stream().allMatch(end -> end >= 100)
                            && Stream.of("long", "plain.long")
                                    .allMatch(topic -> ends.getOrDefault(new PartitionId(topic, 0), 0L)
                                            >= LAG + 10L * TRANSACTION);
                });
        System.out.println(Instant.now() + " Both copies have caught up");
    }

    private void measure(String group, String topic, long lag) {
        Map<TopicPartition, OffsetAndMetadata> offsets = stopAt(source, group, topic, lag);
        Instant stopped = Instant.now();
        CompletableFuture<String> plain = topic.equals("wide")
                ? CompletableFuture.completedFuture("not measured")
                : CompletableFuture.supplyAsync(() -> measurePlain("plain-" + group, offsets));
        double pause = awaitMove(() -> mover.moveToDestination(ROUTE, Set.of(group), createContext()), stopped);
        String plainResult = plain.join();
        assertThat(readNextNumbers(destination, group))
                .hasSameSizeAs(offsets)
                .isEqualTo(readNextNumbers(source, group));

        stopAt(destination, group, topic, lag * 9 / 10);
        double pauseBack =
                awaitMove(() -> mover.moveToSource(ROUTE, Set.of(group), Set.of(), createContext()), Instant.now());
        assertThat(readNextNumbers(source, group)).isEqualTo(readNextNumbers(destination, group));
        System.out.printf(
                Locale.ROOT,
                "%s: Convoy exact after %.1f s, and back after %.1f s; plain MirrorMaker %s%n",
                group,
                pause,
                pauseBack,
                plainResult);
    }

    /** MirrorMaker does not say when its offsets are final, so its pause ends at their last change within 8 s. */
    private String measurePlain(String group, Map<TopicPartition, OffsetAndMetadata> offsets) {
        source.commit(group, offsets);
        Instant stopped = Instant.now();
        Map<Map<TopicPartition, OffsetAndMetadata>, Double> firstSeen = new ConcurrentHashMap<>();
        try (Admin admin = KafkaClusterPair.createAdmin(destination.cluster())) {
            await().atMost(TIMEOUT).until(() -> {
                firstSeen.putIfAbsent(
                        admin.listConsumerGroupOffsets(group)
                                .partitionsToOffsetAndMetadata()
                                .get(),
                        secondsSince(stopped));
                return secondsSince(stopped) > 8;
            });
        }
        Map<Integer, Long> resumed = readNextNumbers(destination, group);
        long rereads = readNextNumbers(source, group).entrySet().stream()
                .mapToLong(next -> next.getValue() - resumed.getOrDefault(next.getKey(), 0L))
                .sum();
        return String.format(
                Locale.ROOT,
                "%d rereads after %.1f s, offsets in %d of %d partitions",
                rereads,
                Collections.max(firstSeen.values()),
                resumed.size(),
                offsets.size());
    }

    private void measureSample() {
        Instant start = Instant.now();
        Map<String, ContentSampler.Result> results =
                new ContentSampler(ROUTE, open("dc_from"), open("dc_to")).compareOriginals(TOPICS.keySet());
        System.out.printf(Locale.ROOT, "Content sample in %.1f s: %s%n", secondsSince(start), results);
        assertThat(results.values()).hasSize(TOPICS.size()).allMatch(result -> result.absent() == 0);
    }

    /** Joins the group, commits offsets at this distance from the ends, and leaves. */
    private static Map<TopicPartition, OffsetAndMetadata> stopAt(
            TextRecords cluster, String group, String topic, long lag) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        try (KafkaConsumer<String, String> consumer = cluster.createConsumer(group)) {
            consumer.subscribe(List.of(topic));
            while (consumer.assignment().isEmpty()) {
                consumer.poll(Duration.ofMillis(100));
            }
            consumer.endOffsets(consumer.assignment())
                    .forEach((partition, end) -> offsets.put(partition, new OffsetAndMetadata(end - lag)));
            consumer.commitSync(offsets);
        }
        return offsets;
    }

    private static double awaitMove(Callable<Map<String, GroupMove>> attempt, Instant stopped) {
        await().atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .until(attempt, moves -> moves.values().stream()
                        .allMatch(move -> move.status() == GroupMove.Status.MOVED));
        return secondsSince(stopped);
    }

    private static Map<Integer, Long> readNextNumbers(TextRecords cluster, String group) {
        return await()
                .atMost(TIMEOUT)
                .until(() -> cluster.readNext(group, 1), records -> !records.containsValue(List.of()))
                .values()
                .stream()
                .flatMap(List::stream)
                .collect(Collectors.toMap(ConsumerRecord::partition, record -> Long.parseLong(record.value())));
    }

    private TopicLogs open(String datacenter) {
        return new LiveTopicLogs(rig.connections().getTopicAdminForSide(rig.cluster(), datacenter));
    }

    private StepContext createContext() {
        Instant now = Instant.now();
        return new StepContext(
                StepDriver.RUN,
                StepDriver.STEP,
                Direction.FORWARD,
                rig.cluster(),
                1,
                now,
                now,
                Optional.empty(),
                rig.notes());
    }

    private static double secondsSince(Instant start) {
        return Duration.between(start, Instant.now()).toMillis() / 1000.0;
    }
}
