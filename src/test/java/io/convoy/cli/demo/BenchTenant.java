package io.convoy.cli.demo;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A tenant with a stored token, whose jobs poll the status and {@code schema-changes} of 212 simulated clusters. */
final class BenchTenant {

    private static final int CLUSTERS = 212;
    private static final String ENTRY = """
            - {name: polled-%d, kind: cassandra, version: 5.0.9, labels: {customer: bench},
               datacenters: [{name: old, provider: lab, region: loopback, racks: [{name: r1, nodes: 3}]}],
               target: {strategy: pretend,
                 datacenters: [{name: new, replaces: old, provider: lab, region: loopback, racks: [{name: r1, nodes: 3}]}]}}
            """;

    private final List<byte[]> requests = new ArrayList<>();
    private final int port;

    BenchTenant(TestInstance convoy) {
        port = convoy.port();
        String inventory = IntStream.range(0, CLUSTERS)
                .mapToObj(ENTRY::formatted)
                .collect(Collectors.joining(
                        "", "apiVersion: convoy/v1\nkind: Inventory\nfleet: polled\nclusters:\n", ""));
        convoy.client().postBytes("/inventory/imports?format=yaml", inventory.getBytes(StandardCharsets.UTF_8));
        String token = convoy.client()
                .post("/tokens", Map.of("name", "job", "roles", List.of("automation@tenant:bench")))
                .path("token")
                .asText();
        for (String resource : List.of("/status", "/schema-changes")) {
            IntStream.range(0, CLUSTERS)
                    .forEach(index -> requests.add(BenchPollers.get(
                            "/clusters/polled-" + index + resource, "Authorization: Bearer " + token)));
        }
    }

    /** Lets each job poll once a second, evenly spread, until the thread is interrupted. Returns the polls per second. */
    double poll(int jobs) throws IOException {
        List<BenchConnection> connections = new ArrayList<>();
        long began = System.nanoTime();
        int count = 0;
        while (!Thread.interrupted()) {
            if (count < jobs) {
                connections.add(new BenchConnection(port));
            }
            connections.get(count % jobs).send(requests.get(count % requests.size()));
            count++;
            LockSupport.parkNanos(began + count * 1_000_000_000L / jobs - System.nanoTime());
        }
        double rate = count * 1e9 / (System.nanoTime() - began);
        for (BenchConnection connection : connections) {
            connection.close();
        }
        return rate;
    }
}
