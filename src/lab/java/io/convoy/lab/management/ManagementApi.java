package io.convoy.lab.management;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.convoy.lab.files.LabException;
import io.convoy.lab.servers.CassandraControl;
import io.convoy.lab.servers.CassandraLook;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Serves the parts of the K8ssandra Management API that the operators use, over plain HTTP on the node's address and
 * the standard port.
 */
public final class ManagementApi implements AutoCloseable {

    static final int PORT = 8080;

    private static final String TEXT = "text/plain";
    private static final String JSON = "application/json";

    private record Answer(int status, String type, String body) {}

    private final String address;
    private final BooleanSupplier streamsBreak;
    private final NodeJobs jobs = new NodeJobs();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server;

    private ManagementApi(String address, BooleanSupplier streamsBreak, HttpServer server) {
        this.address = address;
        this.streamsBreak = streamsBreak;
        this.server = server;
    }

    /**
     * Starts the server, which responds whether or not the Cassandra node runs.
     *
     * @param shouldRebuildFail returns true if a rebuild that starts now should fail without streaming any data
     */
    public static ManagementApi start(String address, BooleanSupplier streamsBreak) {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(address, PORT), 0);
            ManagementApi api = new ManagementApi(address, streamsBreak, server);
            server.setExecutor(api.threads);
            api.offer("GET", "/api/v0/probes/readiness", query -> api.readiness());
            api.offer("GET", "/api/v0/metadata/versions/release", query -> api.release());
            api.offer("GET", "/api/v0/ops/executor/job", query -> api.job(query.getOrDefault("job_id", "")));
            api.offer(
                    "POST", "/api/v1/ops/node/rebuild", query -> api.rebuild(Optional.ofNullable(query.get("src_dc"))));
            api.offer("POST", "/api/v1/ops/node/decommission", query -> api.decommission());
            server.start();
            return api;
        } catch (IOException e) {
            throw new UncheckedIOException("No Management API can be opened on " + address, e);
        }
    }

    private void offer(String method, String path, Function<Map<String, String>, Answer> work) {
        server.createContext(path, exchange -> {
            try (exchange) {
                boolean fits = exchange.getRequestMethod().equals(method);
                send(exchange, fits ? work.apply(query(exchange)) : new Answer(405, TEXT, method + " only"));
            }
        });
    }

    private static Map<String, String> query(HttpExchange exchange) {
        Map<String, String> query = new HashMap<>();
        for (String pair : Optional.ofNullable(exchange.getRequestURI().getRawQuery())
                .orElse("")
                .split("&", -1)) {
            String[] parts = pair.split("=", 2);
            if (parts.length == 2) {
                query.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
            }
        }
        return query;
    }

    private static void send(HttpExchange exchange, Answer answer) throws IOException {
        byte[] body = answer.body().getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", answer.type());
        exchange.sendResponseHeaders(answer.status(), body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
    }

    private Answer readiness() {
        return new CassandraLook(address).isReady() ? new Answer(200, TEXT, "OK") : new Answer(500, TEXT, "");
    }

    private Answer release() {
        return new CassandraLook(address)
                .storageService("ReleaseVersion")
                .map(value -> new Answer(200, TEXT, value.toString()))
                .orElseGet(() -> new Answer(500, TEXT, "Cassandra does not answer"));
    }

    private Answer job(String id) {
        return jobs.find(id)
                .map(job -> new Answer(200, JSON, job.toString()))
                .orElseGet(() -> new Answer(
                        404, JSON, JsonNodeFactory.instance.objectNode().toString()));
    }

    private Answer rebuild(Optional<String> source) {
        return accepted("rebuild", () -> {
            if (streamsBreak.getAsBoolean()) {
                throw new LabException("Error while rebuilding node: Stream failed");
            }
            new CassandraControl(address).rebuild(source.orElse(null));
        });
    }

    private Answer decommission() {
        return accepted("decommission", () -> new CassandraControl(address).decommission());
    }

    private Answer accepted(String type, Runnable work) {
        return new Answer(202, TEXT, jobs.start(type, work));
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdown();
        jobs.close();
    }
}
