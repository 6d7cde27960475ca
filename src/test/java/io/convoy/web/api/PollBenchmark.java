package io.convoy.web.api;

import static io.restassured.RestAssured.get;

import io.convoy.PostgresForTests;
import io.convoy.cli.demo.BenchConnection;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/**
 * Measures polls with a stored tenant token against an empty endpoint of the same server, alternating every
 * half second. Run it with the command in {@code docs/development/benchmarks.md}.
 */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class PollBenchmark {

    private static final Duration TURN = Duration.ofMillis(500);
    private static final int TURNS = Integer.getInteger("bench.turns", 12);

    /** Each client has one request on its way. */
    private static final int CLIENTS = Integer.getInteger("bench.clients", 64);

    @Test
    void pollsBesideAnEmptyEndpoint() throws Exception {
        String cluster = ApiClusters.importNewCluster().value();
        RestAssured.given()
                .body(ApiClusters.inventoryYaml(cluster)
                        .replace("tier: gold", "tier: gold\n    labels: {customer: " + cluster + "}"))
                .post("/api/v1/inventory/imports?format=yaml")
                .then()
                .statusCode(200);
        String token =
                "Authorization: Bearer " + TokensForTests.createToken("job", "automation@tenant:" + cluster) + "\r\n";
        String path = "/api/v1/clusters/" + cluster;
        String tag = "If-None-Match: " + get(path + "/status").header("ETag") + "\r\n";
        byte[] status = request(path + "/status", token);
        measure("warm-up", status, CLIENTS);
        measure("status", status, CLIENTS);
        measure("schema-changes", request(path + "/schema-changes", token), CLIENTS);
        measure("unchanged status", request(path + "/status", token + tag), CLIENTS);
        measure("status", status, 1);
    }

    private static void measure(String name, byte[] poll, int clients) throws IOException {
        List<Double> ratios = new ArrayList<>();
        double sum = 0;
        for (int turn = 0; turn < TURNS; turn++) {
            double rate = measureRate(poll, clients);
            ratios.add(rate / measureRate(request("/empty", ""), clients));
            sum += rate;
        }
        ratios.sort(null);
        report(
                "%s, %d clients: %.0f polls/s; ratio: median %.2f, least %.2f, most %.2f",
                name, clients, sum / TURNS, ratios.get(TURNS / 2), ratios.get(0), ratios.get(TURNS - 1));
    }

    private static byte[] request(String path, String headers) {
        return ("GET " + path + " HTTP/1.1\r\nHost: 127.0.0.1\r\n" + headers + "\r\n")
                .getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the answers per second. */
    private static double measureRate(byte[] request, int clients) throws IOException {
        List<BenchConnection> connections = new ArrayList<>();
        while (connections.size() < clients) {
            connections.add(new BenchConnection(RestAssured.port));
        }
        long began = System.nanoTime();
        int count = 0;
        while (System.nanoTime() - began < TURN.toNanos()) {
            connections.get(count++ % clients).send(request);
        }
        for (BenchConnection connection : connections) {
            connection.close();
        }
        return count * 1e9 / (System.nanoTime() - began);
    }

    @SuppressWarnings("SystemOut")
    private static void report(String format, Object... values) {
        System.out.println("BENCH " + String.format(Locale.ROOT, format, values));
    }
}
