package io.convoy.engine.kafka.services;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.convoy.common.base.Digest;
import io.convoy.common.base.Json;
import io.convoy.inventory.model.KafkaService.Kind;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.plan.model.PlannedService;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps that move a service, with a stub for its REST API. */
class ServiceStepsTest {

    private static final PlannedService CONNECT =
            new PlannedService(Kind.CONNECT, "files", "data", true, Optional.empty());
    private static final PlannedService REGISTRY =
            new PlannedService(Kind.SCHEMA_REGISTRY, "schemas", "data", true, Optional.of("_schemas"));
    private static final PlannedService GROUPLESS =
            new PlannedService(Kind.SCHEMA_REGISTRY, "schemas", "data", false, Optional.empty());
    private static final String KEY = "{\"keytype\":\"SCHEMA\",\"subject\":\"a\",\"version\":%d,\"magic\":1}";

    private final Map<String, String> answers = new ConcurrentHashMap<>();
    private final Set<String> authorizations = ConcurrentHashMap.newKeySet();
    private final HttpServer server;
    private volatile int errorStatus = 503;

    ServiceStepsTest() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    @AfterEach
    void stopServer() {
        server.stop(0);
    }

    @Test
    void connectMustStopAndBeCopiedBeforeItStartsWithAllItsConnectors() {
        ServiceWorld world = listing("files", "connect", "");
        world.source.memberHosts = List.of("10.0.0.7");
        serveConnect(
                "old-id",
                connector("in", "source", "RUNNING"),
                connector("out", "sink", "RUNNING"),
                connector("broken", "sink", "FAILED"));
        assertWaits(world.stop(CONNECT), "Waiting for data: the Kafka Connect cluster files runs on 10.0.0.7");

        answers.clear();
        world.source.memberHosts = List.of();
        world.mirrorBacklog = Optional.of("MirrorMaker is behind");
        assertWaits(world.stop(CONNECT), "Do not start the Kafka Connect cluster files yet");
        world.mirrorBacklog = Optional.empty();
        assertThat(world.stop(CONNECT)).isInstanceOf(Outcome.Done.class);

        serveConnect(
                "old-id",
                connector("in", "source", "RUNNING"),
                connector("out", "sink", "RUNNING"),
                connector("broken", "sink", "FAILED"));
        assertWaits(world.start(CONNECT), "is not a Kafka Connect worker of the cluster in new");
        serveConnect("new-id", connector("out", "sink", "FAILED"), connector("broken", "sink", "FAILED"));
        assertThat(StepObjections.listIn(world.start(CONNECT)))
                .containsExactly(
                        StepObjection.waivable("client", "files/in", "The connector does not exist"),
                        StepObjection.waivable("client", "files/out", "The connector is FAILED"));
        serveConnect(
                "new-id",
                connector("in", "source", "RUNNING"),
                connector("out", "sink", "RUNNING"),
                connector("broken", "sink", "FAILED"));
        assertThat(world.start(CONNECT))
                .isEqualTo(Outcome.done("The Kafka Connect cluster files runs in new with its 3 connectors"));
    }

    @Test
    void aSourceConnectorMayStayStoppedOnlyIfNothingWasCopied() {
        ServiceWorld world = listing("files", "connect", "");
        serveConnect("old-id", connector("in", "source", "RUNNING"));
        assertWaits(world.start(CONNECT, Optional.empty()), "Start a second Kafka Connect cluster");

        serveConnect("new-id", connector("in", "source", "STOPPED"));
        assertThat(world.start(CONNECT, Optional.empty())).isInstanceOf(Outcome.Done.class);
        assertWaits(world.start(CONNECT), "The connector is STOPPED");
    }

    @Test
    void aServiceThatStoppedBeforeItWasReadIsNotTakenAsMoved() {
        assertThat(StepObjections.listIn(
                        listing("schemas", "schema-registry", "").stop(GROUPLESS)))
                .singleElement()
                .satisfies(objection ->
                        assertThat(objection.detail()).contains("answered 503").doesNotContain("internal detail"));
    }

    @Test
    void onlyALastingRefusalOfConnectionsProvesThatAServiceHasStopped() {
        ServiceWorld world = listing("schemas", "schema-registry", "");
        serveSchemas(1);
        world.stop(GROUPLESS);
        answers.clear();
        for (int status : List.of(401, 429, 500, 503)) {
            errorStatus = status;
            world.now = world.now.plusSeconds(60);
            assertThat(world.stop(GROUPLESS)).asString().contains("CONFIRMATION", "answered " + status);
        }

        server.stop(0);
        assertWaits(world.stop(GROUPLESS), "refuses connections");
        world.now = world.now.plus(StopServiceHandler.MIN_OUTAGE);
        assertThat(world.stop(GROUPLESS)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void aSchemasTypeAndReferencesAreCompared() {
        String references = ", 'references': [{'name': 'n', 'subject': 'b', 'version': %d}]";
        SchemaCatalog plain = parseCatalog("");
        SchemaCatalog referring = parseCatalog(references.replace("%d", "1"));
        SchemaCatalog ofEarlierRelease = new SchemaCatalog(
                Map.of("a/1", new SchemaCatalog.Schema(7, Digest.of("{}").brief(), Optional.empty())));

        assertThat(referring.findDifferences(parseCatalog(references.replace("%d", "2"))))
                .containsExactly("a/1 (id 7) has another type or other references");
        assertThat(plain.findDifferences(parseCatalog(", 'schemaType': 'JSON'")))
                .hasSize(1);
        assertThat(plain.findDifferences(parseCatalog(", 'schemaType': 'AVRO', 'references': []")))
                .isEmpty();
        assertThat(ofEarlierRelease.findDifferences(referring)).isEmpty();
    }

    private static SchemaCatalog parseCatalog(String moreFields) {
        String json = ("{'id': 7, 'schema': '{}'" + moreFields + "}").replace('\'', '"');
        return new SchemaCatalog(Map.of("a/1", SchemaCatalog.Schema.parse(Json.parseOrMissing(json))));
    }

    @Test
    void aLargeRegistryIsReadOverSeveralPollsAndEveryIdIsCompared() {
        ServiceWorld world = listing("schemas", "schema-registry", "");
        int subjects = SchemaScan.REQUESTS_PER_POLL / 2 + 2;
        serveSchemas(subjects);
        assertWaits(world.stop(GROUPLESS), "do not stop it yet");
        assertWaits(world.stop(GROUPLESS), "Stop the schema registry schemas in old");
        answers.clear();
        world.confirmation = Optional.of("stopped");
        assertThat(world.stop(GROUPLESS)).isInstanceOf(Outcome.Done.class);

        serveSchemas(subjects);
        answers.put("/subjects/s 99/versions/1", "{\"id\": 5000, \"schema\": \"{\\\"name\\\": \\\"r99\\\"}\"}");
        answers.put("/subjects/s 1/versions/1", "{\"id\": 1, \"schema\": \"{}\"}");
        answers.put("/subjects/s 2/versions/1", "{\"id\": 2, \"schema\": \"{ \\\"name\\\" :\\n\\\"r2\\\" }\"}");
        answers.put("/subjects/s 3/versions", "[]");
        assertThat(world.start(GROUPLESS)).isInstanceOf(Outcome.Waiting.class);
        assertThat(StepObjections.listIn(world.start(GROUPLESS)))
                .containsExactly(StepObjection.loss(
                        "schemas",
                        "schemas",
                        "s 1/1 (id 1) is another schema, s 3/1 (id 3) is missing, s 99/1 has id 5000 instead of 99"));
    }

    @Test
    void withoutAUrlTheSchemasTopicsAreCompared() {
        ServiceWorld world = new ServiceWorld("");
        world.source.writeRecord(KEY.formatted(1), "{\"id\": 7, \"schema\": \"\\\"string\\\"\", \"deleted\": true}");
        world.source.writeRecord(KEY.formatted(2), "{\"id\": 8, \"schema\": \"\\\"int\\\"\"}");
        world.source.writeRecord(KEY.formatted(2), null);
        world.source.writeRecord("{\"keytype\":\"NOOP\",\"magic\":0}", null);
        world.source.writeRecord("not JSON", "not JSON");
        assertWaits(world.start(REGISTRY), "the group schemas has no member in new");

        world.destination.memberHosts = List.of("10.0.0.8");
        assertWaits(world.start(REGISTRY), "a/1 (id 7) is missing");
        world.destination.writeRecord(KEY.formatted(1), "{\"id\": 7, \"schema\": \"\\\"string\\\"\"}");
        assertThat(world.start(REGISTRY)).isInstanceOf(Outcome.Done.class);

        world.source.memberHosts = List.of("10.0.0.7");
        assertWaits(world.start(REGISTRY), "runs on the old cluster again");
    }

    @Test
    void unobservableStateNeedsAConfirmationAndIsNamedInTheEvidence() {
        ServiceWorld world = new ServiceWorld("");
        assertWaits(world.stop(GROUPLESS), "CONFIRMATION");
        assertWaits(world.start(GROUPLESS), "CONFIRMATION");

        world.confirmation = Optional.of("moved");
        assertThat(((Outcome.Done) world.start(GROUPLESS)).evidence()).contains("Its schema ids were not compared");
    }

    @Test
    void aRegistryThatIsTriedOnTheCopyIsComparedAndHoldsThePointOfNoReturnUntilItStops() {
        ServiceWorld world = listing(
                "schemas",
                "schema-registry",
                ", newUrl: 'http://127.0.0.1:" + server.getAddress().getPort() + "/new'");
        Supplier<Optional<Outcome>> trial = () -> world.checkTrialAt("point-of-no-return");
        serveSchemas(2);
        assertThat(trial.get()).isEmpty();

        world.destination.memberHosts = List.of("10.0.0.9");
        assertWaits(trial.get().orElseThrow(), "answered 503");
        Map.copyOf(answers).forEach((path, answer) -> answers.put("/new" + path, answer));
        assertWaits(trial.get().orElseThrow(), "passed");
        assertThat(world.checkTrialAt("start-consumers")).isEmpty();
        serveSchemas(3);
        assertWaits(trial.get().orElseThrow(), "s 3/1 (id 3) is missing");
        serveSchemas(1);
        assertWaits(trial.get().orElseThrow(), "s 2/1 is only in the copy");

        answers.remove("/new/subjects");
        world.destination.memberHosts = List.of();
        assertThat(trial.get()).isEmpty();
    }

    @Test
    void credentialsAreSentByBasicAuthentication(@TempDir Path directory) throws IOException {
        Path login = Files.writeString(directory.resolve("login"), "convoy:hunter2\n");
        serveSchemas(1);

        listing("schemas", "schema-registry", ", credentials: 'file:" + login + "'")
                .stop(GROUPLESS);

        assertThat(authorizations).containsExactly("Basic Y29udm95Omh1bnRlcjI=");
    }

    private ServiceWorld listing(String name, String kind, String moreKeys) {
        return new ServiceWorld("{name: %s, kind: %s, url: 'http://127.0.0.1:%d/'%s}"
                .formatted(name, kind, server.getAddress().getPort(), moreKeys));
    }

    private static void assertWaits(Outcome outcome, String text) {
        assertThat(outcome).isNotInstanceOf(Outcome.Done.class).asString().contains(text);
    }

    private void serveConnect(String kafkaClusterId, String... connectors) {
        answers.put("/", "{\"kafka_cluster_id\": \"" + kafkaClusterId + "\"}");
        answers.put("/connectors", "{" + String.join(",", connectors) + "}");
    }

    private static String connector(String name, String type, String taskState) {
        return "\"%s\": {\"status\": {\"type\": \"%s\", \"connector\": {\"state\": \"RUNNING\"}, \"tasks\": [{\"state\": \"%s\"}]}}"
                .formatted(name, type, taskState);
    }

    private void serveSchemas(int subjects) {
        answers.put(
                "/subjects",
                IntStream.rangeClosed(1, subjects)
                        .mapToObj(id -> "\"s " + id + "\"")
                        .toList()
                        .toString());
        for (int id = 1; id <= subjects; id++) {
            answers.put("/subjects/s " + id + "/versions", "[1]");
            answers.put(
                    "/subjects/s " + id + "/versions/1",
                    "{\"id\": %1$d, \"schema\": \"{\\\"name\\\": \\\"r%1$d\\\"}\"}".formatted(id));
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        Optional.ofNullable(exchange.getRequestHeaders().getFirst("Authorization"))
                .ifPresent(authorizations::add);
        String answer = answers.get(exchange.getRequestURI().getPath());
        byte[] body = Objects.requireNonNullElse(answer, "internal detail").getBytes(StandardCharsets.UTF_8);
        // On a reused connection, each response would wait 40 ms for a delayed acknowledgement.
        exchange.getResponseHeaders().set("Connection", "close");
        exchange.sendResponseHeaders(answer == null ? errorStatus : 200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }
}
