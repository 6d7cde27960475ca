package io.convoy.compatibility;

import static io.convoy.compatibility.Release.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.convoy.reporting.export.format.ExportVerifier;
import io.convoy.reporting.export.format.SegmentSeal;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;

/**
 * Opens the fixture of a release with the packaged current build, one server at a time.
 *
 * <p>The tests are ordered: the recorded answers are those of the untouched fixture, and the later tests change it.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class ReleaseUpgrade {

    private static final Duration PATIENCE = Duration.ofMinutes(4);
    /** The messages of a run whose cluster is gone. The ZooKeeper fork waits for its servers to be started. */
    private static final String ABSENCE =
            "(?i)connection refused|no answer|timed out|kubeconfig|no contact point|Starts server|elect a leader|Start zookeeper|stays stopped";

    private static final String RUNS = "select r.id, r.cluster, r.state, r.step, r.reason, r.wait_until from run r"
            + " join cluster c on c.name = r.cluster where c.fleet ";

    private static UpgradedServer server;
    private static List<JsonNode> realRunsBefore;

    private final Release release;

    ReleaseUpgrade(Release release) {
        this.release = release;
    }

    @BeforeParameterizedClassInvocation
    static void upgrade(Release release) throws Exception {
        server = new UpgradedServer(release);
        realRunsBefore = server.database().query(RUNS + "<> 'simulated' and r.state <> 'SUCCEEDED'");
        server.start();
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        server.close();
    }

    @Order(1)
    @Test
    void recordedRequestsGetTheRecordedAnswers() throws Exception {
        Map<String, String> ids = new HashMap<>();
        server.database()
                .query("select cluster, id from run")
                .forEach(run -> ids.put(text(run, "cluster"), text(run, "id")));
        List<String> differences = new ArrayList<>();
        for (JsonNode exchange : release.readJsonLines("requests.jsonl")) {
            String request = text(exchange, "request");
            HttpResponse<String> response = replayBetweenPolls(exchange, ids);
            JsonNode answer = parseAnswer(response);
            if (response.statusCode() == exchange.path("status").asInt()) {
                differences.addAll(AnswerComparison.findDifferences(request, exchange.path("answer"), answer));
            } else {
                differences.add("status: %s: %s to %d %s"
                        .formatted(request, exchange.path("status"), response.statusCode(), answer));
            }
            if (exchange.has("creates")) {
                ids.put(text(exchange, "creates"), text(answer, "id"));
            }
        }
        release.assertExplained("answers", differences);
    }

    /** A waiting run is RUNNING during each of its polls, so a read that meets one is repeated. */
    private static HttpResponse<String> replayBetweenPolls(JsonNode exchange, Map<String, String> ids) {
        String request = text(exchange, "request");
        return await(request + " between two polls")
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .atMost(Duration.ofMinutes(2))
                .until(
                        () -> replay(exchange, ids),
                        response -> !request.startsWith("GET ")
                                || AnswerComparison.findDifferences(
                                                request, exchange.path("answer"), parseAnswer(response))
                                        .stream()
                                        .noneMatch(difference -> difference.endsWith("\"WAITING\" to \"RUNNING\"")));
    }

    private static JsonNode parseAnswer(HttpResponse<String> response) {
        boolean isJson =
                response.headers().firstValue("Content-Type").orElse("").contains("json");
        return isJson ? Release.parse(response.body()) : TextNode.valueOf(response.body());
    }

    private static HttpResponse<String> replay(JsonNode exchange, Map<String, String> ids)
            throws IOException, InterruptedException {
        String[] request = text(exchange, "request").split(" ", 2);
        ids.forEach((name, id) -> request[1] = request[1].replace("{" + name + "}", id));
        Map<String, String> headers = new HashMap<>();
        exchange.path("headers").forEachEntry((name, value) -> headers.put(name, value.asText()));
        JsonNode body = exchange.path("body");
        if (body.isObject()) {
            headers.put("Content-Type", "application/json");
        }
        String path = request[1].startsWith("/scim/") ? request[1] : "/api/v1" + request[1];
        return server.send(request[0], path, headers, body.isObject() ? body.toString() : body.asText(""));
    }

    @Order(2)
    @Test
    void theOpenApiDocumentAndTheMetricsAreKept() throws Exception {
        String openApi =
                server.send("GET", "/q/openapi?format=json", Map.of(), "").body();
        String metrics = server.send("GET", "/q/metrics", Map.of("Accept", "text/plain"), "")
                .body();

        List<String> breaks = new ArrayList<>(Facts.findBreaks(
                SchemaFacts.ofOpenApi(Release.parse(release.read("openapi.json"))),
                SchemaFacts.ofOpenApi(Release.parse(openApi))));
        breaks.addAll(Facts.findBreaks(MetricFacts.of(release.read("metrics.txt")), MetricFacts.of(metrics)));
        release.assertExplained("interfaces", breaks);
    }

    /** The server treats memory that it cannot read as forgotten, so no answer would show such a loss. */
    @Order(3)
    @Test
    void everyPlanAndEveryMemoryIsReadWithoutLoss() throws Exception {
        release.assertExplained("losses", StoredDocuments.findLosses(release, server.database()));
    }

    @Order(4)
    @Test
    void simulatedRunsContinueToTheirEnds() throws Exception {
        server.call("DELETE", "/holds/cluster:held");
        for (JsonNode run :
                server.database().query(RUNS + "= 'simulated' and r.cluster = 'asking' and r.state <> 'SUCCEEDED'")) {
            server.call("POST", "/runs/" + text(run, "id") + "/steps/020-gate/confirmation");
        }

        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(500)).untilAsserted(() -> assertThat(
                        server.database().query(RUNS + "= 'simulated'"))
                .hasSize(7)
                .allSatisfy(run -> assertThat(text(run, "state"))
                        .isEqualTo(text(run, "cluster").startsWith("roll") ? "ROLLED_BACK" : "SUCCEEDED")));
    }

    @Order(5)
    @Test
    void realRunsWaitInTheirStepsForTheirAbsentClusters() throws Exception {
        assertThat(realRunsBefore).hasSizeGreaterThanOrEqualTo(5);
        for (JsonNode before : realRunsBefore) {
            JsonNode run = await().atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(500))
                    .until(
                            () -> readAndRetryIfOverdue(before),
                            now -> text(now, "state").equals("WAITING")
                                    && !now.path("wait_until").equals(before.path("wait_until")));

            assertThat(run.path("step")).as("%s", run).isEqualTo(before.path("step"));
            assertThat(text(run, "reason")).as("%s", run).containsPattern(ABSENCE);
        }
    }

    /** A step's time limit has passed unless the fixture is new, and an operator would then retry it. */
    private static JsonNode readAndRetryIfOverdue(JsonNode before) throws Exception {
        JsonNode run = server.database()
                .query(RUNS + "<> 'simulated' and r.id = '" + text(before, "id") + "'")
                .get(0);
        if (text(run, "state").equals("NEEDS_ATTENTION")) {
            assertThat(text(run, "reason")).contains("its limit is");
            server.call("POST", "/runs/" + text(run, "id") + "/retry");
        }
        return run;
    }

    /** A lease holds the original settings of a cluster, which Convoy cannot restore while the cluster is absent. */
    @Order(6)
    @Test
    void leasesOfAbsentClustersAreKept() throws Exception {
        assumeTrue(Files.exists(release.file("exports")), "Older fixtures have no exports and only some leases");

        for (String table : List.of("cassandra_lease", "guard_original", "kafka_throttle", "operator_pause")) {
            assertThat(server.database().query("select 1 from " + table))
                    .as(table)
                    .isNotEmpty();
        }
    }

    @Order(7)
    @Test
    void anExportContinuesAfterTheSegmentsOfTheRelease() throws Exception {
        assumeTrue(Files.exists(release.file("exports")), "Older fixtures have no exports and only some leases");
        JsonNode recorded = release.readJsonLines("requests.jsonl").stream()
                .filter(exchange -> text(exchange, "request").equals("GET /exports"))
                .findFirst()
                .orElseThrow()
                .at("/answer/items/0");
        long before = server.call("GET", "/exports").at("/items/0/segments").asLong();

        server.call("POST", "/clusters/accounts/aftercare/node-template/reopen");

        JsonNode export = await().atMost(PATIENCE)
                .until(
                        () -> server.call("GET", "/exports").at("/items/0"),
                        now -> now.path("segments").asLong() > before);
        ExportVerifier verifier = new ExportVerifier(List.of(text(recorded, "publicKey")));
        server.readExportedFiles().forEach(verifier::add);
        List<SegmentSeal> seals =
                List.of(SegmentSeal.parse(text(recorded, "lastSeal")), SegmentSeal.parse(text(export, "lastSeal")));
        assertThat(verifier.finish(seals, Optional.empty()).problems()).isEmpty();
    }

    @Order(8)
    @Test
    void theAuditRecordOfBothBuildsIsIntactAndNothingWasSetAside() throws Exception {
        JsonNode verification = server.call("GET", "/audit/verification");

        assertThat(verification.path("intact").asBoolean())
                .as("%s", verification)
                .isTrue();
        assertThat(verification.at("/history/violations"))
                .as("%s", verification)
                .isEmpty();
        assertThat(server.call("GET", "/unreadable").path("items")).isEmpty();
        assertThat(server.readLog()).doesNotContain(" ERROR ", "is not a valid");
    }
}
