package io.convoy.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.Sleeper;
import io.convoy.cli.demo.DemoDirectory;
import io.convoy.cli.demo.TestInstance;
import io.convoy.cli.server.TestPostgres;
import io.convoy.export.destination.Destination;
import io.convoy.export.destination.DirectoryDestination;
import io.convoy.export.destination.KafkaDestination;
import io.convoy.export.destination.TestDestinations;
import io.convoy.export.format.SegmentSeal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two instances export one tenant to MinIO, Kafka and a directory while runs proceed. The instances and both stores are killed in turn,
 * {@code -Dconvoy.export.kills} times in all.
 */
@Tag("nightly")
@Timeout(3600)
class ExportCrashIT {

    private static final Path PLACE = Path.of("target", "export-crash").toAbsolutePath();
    private static final int KILLS = Integer.getInteger("convoy.export.kills", 40);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String LOCATION = "acme-audit";
    private static final String CLUSTER = """
              - {name: %s, kind: kafka, version: 3.9.2, labels: {pretend: PT8S, customer: %s}, target: {strategy: pretend},
                 datacenters: [{name: old, provider: lab, region: loopback, racks: [{name: r1, nodes: 3}]}]}
            """;

    @Test
    void everyDestinationHasEachOfTheTenantsRecordsOnce(@TempDir Path files) throws Exception {
        try (TestPostgres postgres = new TestPostgres(new DemoDirectory(PLACE));
                MinioServer minio = new MinioServer(files);
                SingleBroker broker = new SingleBroker("export-crash", "127.57.2")) {
            minio.createBucket(LOCATION);
            broker.createTopic(LOCATION);
            Map<String, String> environment = createEnvironment(postgres, minio, broker, files);
            try (TestInstance one = new TestInstance(files.resolve("one"), environment);
                    TestInstance other = new TestInstance(files.resolve("other"), environment)) {
                start(one.client());
                for (int kill = 0; kill < KILLS; kill++) {
                    TestInstance survivor = kill % 4 == 0 ? other : one;
                    killWhileWriting(survivor.client(), kill % 4, one, other, minio, broker);
                }
                ConvoyClient client = one.client();
                await().atMost(TIMEOUT)
                        .until(() -> client.get("/runs")
                                        .path("items")
                                        .valueStream()
                                        .filter(run ->
                                                run.path("state").asText().equals("SUCCEEDED"))
                                        .count()
                                == 2);
                Instant end = client.readNow().plusSeconds(2);
                JsonNode exports = await().atMost(TIMEOUT)
                        .until(() -> client.get("/exports").path("items"), all -> all.valueStream()
                                .allMatch(export -> Instant.parse(
                                                export.path("caughtUpAt").asText())
                                        .isAfter(end)));

                assertThat(exports).hasSize(3);
                for (JsonNode export : exports) {
                    String store = export.path("store").asText();
                    Destination destination =
                            switch (store) {
                                case "minio" -> TestDestinations.openBucket(minio, LOCATION);
                                case "topics" -> new KafkaDestination(broker.bootstrapServers(), LOCATION, "");
                                default -> new DirectoryDestination(files, LOCATION);
                            };
                    List<JsonNode> records = ExportedRecords.verifyAndRead(
                            destination,
                            SegmentSeal.parse(export.path("lastSeal").asText()));
                    System.out.println(
                            store + ": " + records.size() + " records in " + export.path("segments") + " segments");
                    assertThat(listValues(records, "sequence"))
                            .as(store)
                            .isEqualTo(
                                    query(
                                            postgres,
                                            "select sequence from audit_entry"
                                                    + " where subject in ('ours', 'cluster:ours') or subject like 'export:%' order by 1"));
                    assertThat(listValues(records, "position"))
                            .as(store)
                            .isEqualTo(
                                    query(postgres, "select position from run_log where cluster = 'ours' order by 1"));
                }
                assertThat(
                                query(
                                        postgres,
                                        "select step from run_log where cluster = 'ours' and message like '% done: %' order by 1"))
                        .isEqualTo(
                                query(
                                        postgres,
                                        "select details::json ->> 'step' from audit_entry where subject = 'ours' and act like 'step.done%' order by 1"))
                        .isNotEmpty();
                assertThat(one.readLog() + other.readLog())
                        .containsPattern("\"mdc\":\\{[^}]*\"run\":\"[^}]*\"step\":\"");
            }
        }
    }

    /** Kills one process while audit entries are being written and segments delivered. */
    private static void killWhileWriting(
            ConvoyClient client,
            int victim,
            TestInstance one,
            TestInstance other,
            MinioServer minio,
            SingleBroker broker)
            throws IOException {
        long segments = countSegments(client);
        AtomicBoolean isWriting = new AtomicBoolean(true);
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            while (isWriting.get()) {
                for (String cluster : List.of("ours", "theirs")) {
                    client.post("/clusters/" + cluster + "/comments", Map.of("text", "still here"));
                }
                Sleeper.sleep(Duration.ofMillis(200));
            }
        });
        try {
            await().atMost(TIMEOUT).until(() -> writer.isDone() || countSegments(client) > segments);
            switch (victim) {
                case 0 -> killAndRestart(one);
                case 1 -> {
                    minio.kill();
                    await().atMost(TIMEOUT)
                            .until(() -> client.get("/exports").toString().contains("bucket " + LOCATION + " failed"));
                    minio.restart();
                }
                case 2 -> killAndRestart(other);
                default -> broker.kill();
            }
        } finally {
            isWriting.set(false);
            writer.join();
        }
    }

    private static void killAndRestart(TestInstance instance) {
        instance.kill();
        instance.restart();
    }

    /** Returns the number of segments of the slowest export. */
    private static long countSegments(ConvoyClient client) {
        return client.get("/exports")
                .path("items")
                .valueStream()
                .mapToLong(export -> export.path("segments").asLong())
                .min()
                .orElseThrow();
    }

    private static void start(ConvoyClient client) {
        List.of("minio", "topics", "files")
                .forEach(store ->
                        client.post("/exports", Map.of("tenant", "acme", "store", store, "location", LOCATION)));
        String inventory = "apiVersion: convoy/v1\nkind: Inventory\nfleet: crash\nclusters:\n"
                + CLUSTER.formatted("ours", "acme") + CLUSTER.formatted("theirs", "other");
        client.postBytes("/inventory/imports?format=yaml", inventory.getBytes(StandardCharsets.UTF_8));
        for (String cluster : List.of("ours", "theirs")) {
            String digest = client.post("/clusters/" + cluster + "/plans", Map.of())
                    .path("digest")
                    .asText();
            client.put("/clusters/" + cluster + "/plans/latest/approval", Map.of("digest", digest));
        }
        client.putYaml(
                "/program",
                "{limits: {clusters: 2}, waves: [{name: only, clusters: [ours, theirs]}]}"
                        .getBytes(StandardCharsets.UTF_8));
        client.post("/waves/only/start", Map.of());
        await().atMost(TIMEOUT).until(() -> client.get("/runs").path("items").size() == 2);
    }

    private static Map<String, String> createEnvironment(
            TestPostgres postgres, MinioServer minio, SingleBroker broker, Path files) {
        Map<String, String> environment = new HashMap<>(postgres.environment());
        environment.putAll(minio.convoyEnvironment());
        environment.putAll(Map.of(
                "CONVOY_AUDIT_DIRECTORY", files.resolve("audit").toString(),
                "QUARKUS_LOG_CONSOLE_JSON_ENABLED", "true",
                "CONVOY_EXPORT_STORES_TOPICS_TYPE", "kafka",
                "CONVOY_EXPORT_STORES_TOPICS_ENDPOINT", broker.bootstrapServers(),
                "CONVOY_EXPORT_STORES_TOPICS_LOCATIONS", "{tenant}-audit",
                "CONVOY_EXPORT_STORES_FILES_TYPE", "directory",
                "CONVOY_EXPORT_STORES_FILES_ENDPOINT", files.toString(),
                "CONVOY_EXPORT_STORES_FILES_LOCATIONS", "{tenant}-audit"));
        return environment;
    }

    private static List<String> listValues(List<JsonNode> records, String field) {
        return records.stream()
                .filter(record -> record.has(field))
                .map(record -> record.path(field).asText())
                .toList();
    }

    private static List<String> query(TestPostgres postgres, String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = postgres.connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }
}
