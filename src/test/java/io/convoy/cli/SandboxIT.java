package io.convoy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.hasItem;

import io.restassured.http.ContentType;
import io.restassured.response.Response;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code convoy sandbox}, from the release archive. */
@Timeout(600)
class SandboxIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** The prefix of the addresses that stand for the user's systems. No other test uses them. */
    private static final String NETWORK = "127.218.0.";

    private static final int HOSTS = 4;

    private static final String INVENTORY = """
            apiVersion: convoy/v1
            kind: Inventory
            fleet: shop
            defaults: {provider: aws, region: us-east-1, labels: {pretend: PT0S, pretend-steps: full}}
            clusters:
              - name: orders
                kind: cassandra
                version: 4.1.10
                datacenters: [{name: old, provider: aws, region: us-east-1, nodes: [{name: a, rack: r1, address: NET1}]}]
                access:
                  contactPoints: ["NET1:PORT"]
                  credentials: env:ORDERS_CQL
                  jmx: {port: PORT}
                  reaper: {url: "http://NET1:PORT"}
                target:
                  strategy: cassandra-add-datacenter
                  provisioner: cloud
                  cutover: {webhook: env:ORDERS_HOOK}
                  datacenters: [{name: new, replaces: old, nodes: [{name: b, rack: r1, address: NET2}]}]
              - name: clicks
                kind: kafka
                version: 3.9.2
                metadata: {mode: zookeeper, servers: ["NET3:PORT"]}
                datacenters: [{name: old, provider: aws, region: us-east-1, nodes: [{name: c, rack: r1, address: NET3}]}]
                access: {contactPoints: ["NET3:PORT"], jmx: {port: PORT}}
              - {name: pilot, kind: kafka, version: 3.9.2, datacenters: [{name: old, racks: [{name: r1, nodes: 3}]}]}
              - {name: ads, kind: kafka, version: 3.9.2, datacenters: [{name: old, racks: [{name: r1, nodes: 3}]}]}
            """;

    /** The sandbox opens after the first day, so the second wave is left to the test. */
    private static final String PROGRAM = """
            limits: {clusters: 2}
            pace: {answers: PT0S}
            waves:
              - {name: first, clusters: [pilot], soak: PT25H}
              - {name: second, clusters: [ads, orders, clicks], after: [first]}
            hooks: [{url: "env:ORDERS_HOOK"}]
            """;

    private static UnpackedArchive archive;

    private final List<ServerSocketChannel> listeners = new ArrayList<>();

    @BeforeAll
    static void unpack(@TempDir Path directory) throws Exception {
        archive = UnpackedArchive.unpackInto(directory);
    }

    @AfterEach
    void closeListeners() throws IOException {
        for (ServerSocketChannel listener : listeners) {
            listener.close();
        }
    }

    @Test
    @Tag("release")
    void theSampleFleetStartsWeeksIntoItsProgramAndContinues() throws Exception {
        Path directory;
        try (RunningSandbox sandbox = new RunningSandbox(archive, Map.of())) {
            directory = sandbox.findDirectory();
            Response clusters = sandbox.get("/clusters?limit=500");
            assertThat(clusters.<List<String>>path("items.migrationState"))
                    .hasSize(212)
                    .contains("MOVED", "NEEDS_ATTENTION", "NOT_STARTED");
            assertThat(clusters.<List<String>>path("items.planState")).contains("APPROVED", "IN_REVIEW", "BLOCKED");
            String moved = clusters.path("items.find { it.migrationState == 'MOVED' }.name");
            sandbox.get("/clusters/" + moved + "/evidence").then().body("steps.check", hasItem(true));
            assertThat(sandbox.run("review", "payments"))
                    .contains("Last moment to go back", "Decommission", "Client   api");
            sandbox.get("/costs").then().body("pricedClusters", equalTo(212), "examplePrices", equalTo(true));
            pollSlowly().untilAsserted(() -> assertThat(
                            sandbox.get("/clusters?limit=500").<List<String>>path("items.migrationState"))
                    .contains("MOVING", "WAITING_FOR_PERSON"));

            assertThat(sandbox.request().get("/ui").asString())
                    .contains("Simulation", "<dt>Approved</dt>")
                    .doesNotContain("0 blocked");
            sandbox.get("/clusters/unknown").then().statusCode(404).header("Convoy-Simulation", "true");
            assertThat(sandbox.run("status").lines().limit(2))
                    .satisfiesExactly(line -> assertThat(line).startsWith("Simulation"), line -> assertThat(line)
                            .startsWith("212 clusters: "));
            assertThat(sandbox.run("report"))
                    .contains(
                            "of 212 clusters have moved",
                            "Platform lead",
                            "PCI-11.4",
                            "Added cost per month",
                            "Full repair");
            assertThat(sandbox.run("report", "--customer", "acme"))
                    .contains("of 11 clusters have moved", "Acme operations")
                    .doesNotContain("globex", "$");
            assertThat(sandbox.get("/reports/status").<Integer>path("aftercare.closed"))
                    .isPositive();
            assertThat(sandbox.run("audit", "verify")).contains("no violation");
            pollSlowly().untilAsserted(() -> sandbox.get("/status?nodes=false")
                    .then()
                    .body("items.simulated", everyItem(equalTo(true))));
        }
        assertThat(directory).doesNotExist();
    }

    @Test
    void aUsersFleetMovesWithoutAnyConnectionAndWithoutTheUsersSettings(@TempDir Path files) throws Exception {
        int port = listen();
        String address = NETWORK + "4:" + port;
        Path inventory = Files.writeString(
                files.resolve("fleet.yaml"), INVENTORY.replace("NET", NETWORK).replace("PORT", String.valueOf(port)));
        Path program = Files.writeString(files.resolve("program.yaml"), PROGRAM);
        Path hookUrl = Files.writeString(files.resolve("hook"), "http://" + address + "/events");
        Path home = files.resolve("home");
        Map<String, String> environment = Map.of(
                "CONVOY_HOME",
                home.toString(),
                "QUARKUS_DATASOURCE_JDBC_URL",
                "jdbc:postgresql://" + address + "/convoy",
                "QUARKUS_MAILER_HOST",
                NETWORK + "4",
                "QUARKUS_MAILER_PORT",
                String.valueOf(port),
                "CONVOY_PROVISION_PROVISIONERS_CLOUD_COMMAND",
                "bash,-c,echo > /dev/tcp/" + NETWORK + "4/" + port,
                "CONVOY_HOOKS_LOOPBACK",
                "true",
                "ORDERS_CQL",
                "operator:secret",
                "ORDERS_HOOK",
                "http://" + address + "/cutover");

        try (RunningSandbox sandbox = new RunningSandbox(
                archive,
                environment,
                "--inventory=" + inventory,
                "--program=" + program,
                "--weeks=0",
                "--speed=86400",
                "--set=convoy.hooks.loopback=true",
                "--set=convoy.hooks.subscribers[0].url=file:" + hookUrl)) {
            sandbox.request()
                    .body(Files.readString(inventory)
                            .replace("name: orders", "name: carts")
                            .replace("name: clicks", "name: views"))
                    .post("/api/v1/inventory/imports?format=yaml")
                    .then()
                    .statusCode(200);
            sandbox.request().post("/api/v1/clusters/carts/plans").then().statusCode(201);
            sandbox.request()
                    .contentType(ContentType.JSON)
                    .body(Map.of("address", "cassandra://" + address))
                    .post("/api/v1/inventory/discoveries")
                    .then()
                    .statusCode(409);
            sandbox.request().get("/ui/clusters/orders/clients").then().statusCode(200);
            pollSlowly().untilAsserted(() -> sandbox.get("/status")
                    .then()
                    .body("items.simulated", contains(true, true, true, true, true, true)));
            List.of("orders", "clicks").forEach(cluster -> approve(sandbox, cluster));
            sandbox.request().post("/api/v1/waves/second/start").then().statusCode(200);

            pollSlowly()
                    .until(
                            () -> answerQuestions(sandbox),
                            states -> states.equals(List.of("SUCCEEDED", "SUCCEEDED", "SUCCEEDED")));

            pollSlowly().untilAsserted(() -> sandbox.get("/subscribers")
                    .then()
                    .body("items.reason", contains(containsString("sandbox"))));
            assertThat(sandbox.get("/clusters/carts").asString()).doesNotContain(NETWORK, "ORDERS_");
        }
        for (ServerSocketChannel listener : listeners) {
            assertThat(listener.accept())
                    .as("a connection to %s", listener.getLocalAddress())
                    .isNull();
        }
        assertThat(home).doesNotExist();
        assertThat(archive.link().resolveSibling(".convoy")).doesNotExist();
    }

    private static void approve(RunningSandbox sandbox, String cluster) {
        String plan = "/clusters/" + cluster + "/plans/latest";
        sandbox.request()
                .contentType(ContentType.JSON)
                .body(Map.of("digest", sandbox.get(plan).<String>path("digest"), "comment", "read"))
                .put("/api/v1" + plan + "/approval")
                .then()
                .statusCode(200);
    }

    /** Answers each run's gates, and returns the runs' states. */
    private static List<String> answerQuestions(RunningSandbox sandbox) {
        Response runs = sandbox.get("/runs");
        for (String run : runs.<List<String>>path("items.findAll { it.state == 'WAITING' }.id")) {
            for (String step :
                    sandbox.get("/runs/" + run).<List<String>>path("steps.findAll { it.status == 'UNDER_WAY' }.id")) {
                sandbox.request()
                        .contentType(ContentType.JSON)
                        .body(Map.of("comment", "yes"))
                        .post("/api/v1/runs/" + run + "/steps/" + step + "/confirmation");
            }
        }
        return runs.path("items.state");
    }

    /** Listens on one port of every address. The kernel queues each connection until the test accepts it. */
    private int listen() throws IOException {
        int port = 0;
        for (int host = 1; host <= HOSTS; host++) {
            ServerSocketChannel listener = ServerSocketChannel.open().bind(new InetSocketAddress(NETWORK + host, port));
            listeners.add(listener);
            listener.configureBlocking(false);
            port = listener.socket().getLocalPort();
        }
        return port;
    }

    /** Each poll reads the whole fleet, so frequent ones would delay the work that the test waits for. */
    private static ConditionFactory pollSlowly() {
        return await().atMost(TIMEOUT).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(1));
    }
}
