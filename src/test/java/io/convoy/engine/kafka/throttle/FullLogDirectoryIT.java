package io.convoy.engine.kafka.throttle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.Replicas;
import io.convoy.engine.kafka.partitions.MovePartitionsHandler;
import io.convoy.lab.kafkaclients.TopicLoadSpec;
import io.convoy.lab.kafkaclients.TopicLoader;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.plan.model.KafkaStep.MovePartitions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The disk of a real broker fills while a partition is copied to it. It is a small file system of its own, which only root may mount. */
@Tag("nightly")
@Timeout(900)
class FullLogDirectoryIT {

    private static final Path DISK = Path.of("target", "small-disk").toAbsolutePath();
    private static final KafkaLayout OLD = KafkaLayout.newCluster("narrow", "old", "127.34.1", 1)
            .withSettings(Map.of(
                    "default.replication.factor",
                    "1",
                    "transaction.state.log.replication.factor",
                    "1",
                    "transaction.state.log.min.isr",
                    "1",
                    "transaction.state.log.num.partitions",
                    "1",
                    "offsets.topic.replication.factor",
                    "1",
                    "min.insync.replicas",
                    "1",
                    "replication.quota.window.num",
                    "2"));
    private static final KafkaLayout NEW = OLD.additionalDatacenter("new", "127.34.2", 1)
            .withSettings(Map.of("log.dirs", DISK.resolve("log").toString()));
    private static final MovePartitions FORWARD =
            new MovePartitions(List.of(1), List.of(101), true, 1, Optional.of(1L << 20));

    private final List<LabNode> nodes = new ArrayList<>();

    @BeforeEach
    void startBothSides() throws Exception {
        TestLab.stopSource();
        run(
                "mount",
                "-t",
                "tmpfs",
                "-o",
                "size=2g",
                "tmpfs",
                Files.createDirectories(DISK).toString());
        start(OLD);
        TopicLoader.load(OLD.bootstrapServers(), new TopicLoadSpec("load", 1, 1, ByteSize.parse("40MiB")));
        start(NEW);
    }

    private void start(KafkaLayout layout) {
        LabCluster cluster = TestLab.lab().defineKafkaCluster(layout.cluster(), layout.orders());
        nodes.addAll(cluster.nodes());
        cluster.start();
    }

    @AfterEach
    void endEverything() throws Exception {
        nodes.forEach(LabNode::retire);
        run("umount", "--lazy", DISK.toString());
    }

    @Test
    void theCopyIsCancelledBeforeTheBrokerDiesAndResumesWhenThereIsSpace() throws Exception {
        Path ballast = DISK.resolve("ballast");
        try (KafkaRig rig = new KafkaRig(OLD, NEW)) {
            MovePartitionsHandler mover = rig.newReassignmentHandler();
            rig.pollUntil(mover, FORWARD, outcome -> !replicas(rig).adding().isEmpty());

            run(
                    "fallocate",
                    "-l",
                    String.valueOf(Files.getFileStore(DISK).getUsableSpace() - (30L << 20)),
                    ballast.toString());

            assertThat(rig.continueUntil(mover, FORWARD, outcome -> !(outcome instanceof Outcome.Waiting))
                            .toString())
                    .contains("Almost no space is left", "broker 101");
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> replicas(rig).adding().isEmpty());
            assertThat(replicas(rig).existing()).containsExactly(new BrokerId(1));

            Files.delete(ballast);

            rig.continueUntil(mover, FORWARD, Outcome.Done.class::isInstance);
            assertThat(replicas(rig).existing()).containsExactly(new BrokerId(101));
        }
    }

    private static Replicas replicas(KafkaRig rig) {
        return rig.readView().partitions().stream()
                .filter(partition -> partition.id().equals(new PartitionId("load-1", 0)))
                .findFirst()
                .orElseThrow()
                .replicas();
    }

    private static void run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor())
                .as("%s (this test needs root): %s", command[0], output)
                .isZero();
    }
}
