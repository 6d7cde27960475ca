package io.convoy.engine.kafka.twoclusters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.engine.kafka.brokers.AwaitNewClusterHandler;
import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.LabProvisioner;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.plan.model.TwoClusterStep.FoundCluster;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import io.convoy.migration.plan.model.TwoClusterStep.MirrorTopics;
import io.convoy.migration.plan.model.TwoClusterStep.ReadThere;
import io.convoy.migration.plan.model.TwoClusterStep.TranslateGroups;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a real MirrorMaker that prefixes its copies with the source's name, and a group that continues in them. */
@Timeout(300)
class PrefixedMirrorTrial {

    private static final KafkaLayout SOURCE = KafkaClusterPair.SOURCE;
    private static final KafkaLayout DESTINATION = KafkaLayout.newCluster("ledger", "dc_to", "127.22.2", 1);
    private static final String FROM = "dc_from";
    private static final String TO = "dc_to";
    private static final String COPY = FROM + ".paid";
    private static final int RECORDS = 400;
    private static final int HANDLED = 300;

    private static KafkaRig rig;
    private static LabSteps steps;

    @BeforeAll
    static void startTheSource() throws Exception {
        KafkaClusterPair.startSource();
        KafkaClusterPair.createTopic("paid", 1, Map.of());
        send();
        rig = KafkaRig.withPrefixedMirrorTopics(SOURCE, DESTINATION)
                .withTargetSettings(KafkaClusterPair.targetSettings(Map.of()));
        steps = new LabSteps(
                MirrorMakerPlanBuilder.build(
                        "lab",
                        TwoClusterMigration.observe(
                                MigrationNodes.of(rig.cluster()),
                                rig.connections().getTopicAdminForSide(rig.cluster(), FROM))),
                rig.cluster());
    }

    @AfterAll
    static void endEverything() {
        rig.close();
        KafkaClusterPair.deleteNodes();
    }

    @Test
    void aGroupContinuesInTopicsPrefixedWithTheSourceAlias() throws Exception {
        steps.provisionNodes("provision-dc_to");
        rig.completeStep(
                new AwaitNewClusterHandler(rig.connections()), steps.findStep("found-dc_to", FoundCluster.class));
        rig.completeStep(new MakeTopicsHandler(rig.connections()), steps.findStep("make-topics", MakeTopics.class));
        steps.provisionNodes("start-mirror");
        rig.completeStep(
                new MirrorTopicsHandler(rig.connections(), reconciler()),
                steps.findStep("mirror-last-records", MirrorTopics.class));
        commit();

        List<String> evidence = rig.completeStep(
                new TranslateGroupsHandler(rig.connections(), reconciler()),
                steps.findStep("translate-groups", TranslateGroups.class));

        System.out.println(evidence);
        assertThat(evidence).singleElement().asString().startsWith("paid: continues in 1 partition");
        ConsumptionSnapshot inDestination =
                rig.connections().getTopicAdminForSide(rig.cluster(), TO).readConsumption();
        assertThat(inDestination.logSpanOf(new PartitionId(COPY, 0)).end()).isGreaterThanOrEqualTo(RECORDS);
        assertThat(inDestination.logSpanOf(new PartitionId("paid", 0)).end())
                .as("what producers will write to")
                .isZero();
        assertThat(inDestination.findGroup("paid").orElseThrow().committed().get(new PartitionId(COPY, 0)))
                .isGreaterThanOrEqualTo(HANDLED);
        assertThat(readOn()).isEqualTo(all().subSet("" + (1_000 + HANDLED), "" + (1_000 + RECORDS)));
    }

    /** Returns the records that the group receives in the destination, where a step of the plan sees it as active. */
    private static Set<String> readOn() {
        ReadThere step = new ReadThere(FROM, TO, FROM + ".", List.of("paid"));
        Set<String> got = new TreeSet<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", DESTINATION.bootstrapServers(), "group.id", "paid"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.subscribe(List.of("paid", COPY));
            await().atMost(Duration.ofMinutes(2)).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(300)).forEach(record -> got.add(record.value()));
                return got.contains("" + (1_000 + RECORDS - 1));
            });
            rig.pollUntil(new AwaitTargetConsumersHandler(rig.connections()), step, Outcome.Done.class::isInstance);
        }
        return got;
    }

    private static NavigableSet<String> all() {
        NavigableSet<String> all = new TreeSet<>();
        for (int record = 0; record < RECORDS; record++) {
            all.add("" + (1_000 + record));
        }
        return all;
    }

    private static MirrorMakerReconciler reconciler() {
        LabProvisioner provisioner = TestLab.provisioner();
        return new MirrorMakerReconciler(
                any -> provisioner, new MirrorFailureAnalyzer(rig.connections())::diagnose, Duration.ofSeconds(20));
    }

    private static void send() {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", SOURCE.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            all().forEach(value -> {
                var unused = producer.send(new ProducerRecord<>("paid", 0, null, value));
            });
        }
    }

    private static void commit() throws Exception {
        try (Admin admin = KafkaClusterPair.createAdmin(SOURCE)) {
            admin.alterConsumerGroupOffsets(
                            "paid", Map.of(new TopicPartition("paid", 0), new OffsetAndMetadata(HANDLED)))
                    .all()
                    .get();
        }
    }
}
