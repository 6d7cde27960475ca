package io.convoy.lab.management;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.convoy.lab.files.LabException;
import io.convoy.lab.servers.CassandraJmxOperations;
import io.convoy.lab.servers.LabCassandraProbe;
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
 * Serves the parts of the K8ssandra Management API that Convoy and the simulated Kubernetes operators use, over plain
 * HTTP on the node's address and the standard port.
 */
public final class ManagementApiServer implements ManagementApi {

    private static final String TEXT = "text/plain";
    private static final String JSON = "application/json";

    private record HttpReply(int status, String type, String body) {}

    private final String address;
    private final BooleanSupplier shouldRebuildFail;
    private final NodeJobs jobs = new NodeJobs();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server;
    private volatile boolean isStartRequested;

    private ManagementApiServer(String address, BooleanSupplier shouldRebuildFail, HttpServer server) {
        this.address = address;
        this.shouldRebuildFail = shouldRebuildFail;
        this.server = server;
    }

    /**
     * Starts the server, which responds whether or not the Cassandra node runs.
     *
     * @param shouldRebuildFail returns true if a rebuild that starts now should fail without streaming any data
     */
    public static ManagementApiServer start(String address, BooleanSupplier shouldRebuildFail) {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(address, PORT), 0);
            ManagementApiServer api = new ManagementApiServer(address, shouldRebuildFail, server);
            server.setExecutor(api.threads);
            api.addRoute("POST", "/api/v0/lifecycle/start", query -> api.requestStart());
            api.addRoute("GET", "/api/v0/probes/readiness", query -> api.checkReadiness());
            api.addRoute("GET", "/api/v0/metadata/versions/release", query -> api.readReleaseVersion());
            api.addRoute(
                    "GET", "/api/v0/ops/executor/job", query -> api.getJobStatus(query.getOrDefault("job_id", "")));
            api.addRoute(
                    "POST",
                    "/api/v1/ops/node/rebuild",
                    query -> api.startRebuild(Optional.ofNullable(query.get("src_dc"))));
            api.addRoute("POST", "/api/v1/ops/node/decommission", query -> api.startDecommission());
            server.start();
            return api;
        } catch (IOException e) {
            throw new UncheckedIOException("No Management API can be opened on " + address, e);
        }
    }

    private void addRoute(String method, String path, Function<Map<String, String>, HttpReply> handler) {
        server.createContext(path, exchange -> {
            try (exchange) {
                boolean methodMatches = exchange.getRequestMethod().equals(method);
                sendReply(
                        exchange,
                        methodMatches
                                ? handler.apply(parseQuery(exchange))
                                : new HttpReply(405, TEXT, method + " only"));
            }
        });
    }

    private static Map<String, String> parseQuery(HttpExchange exchange) {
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

    private static void sendReply(HttpExchange exchange, HttpReply reply) throws IOException {
        byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", reply.type());
        exchange.sendResponseHeaders(reply.status(), body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
    }

    @Override
    public boolean isListening() {
        return true;
    }

    @Override
    public boolean isStartRequested() {
        return isStartRequested;
    }

    @Override
    public Map<String, String> nodeSettings() {
        return Map.of();
    }

    private HttpReply requestStart() {
        isStartRequested = true;
        return new HttpReply(201, TEXT, "OK");
    }

    private HttpReply checkReadiness() {
        return new LabCassandraProbe(address).isReady() ? new HttpReply(200, TEXT, "OK") : new HttpReply(500, TEXT, "");
    }

    private HttpReply readReleaseVersion() {
        return new LabCassandraProbe(address)
                .readStorageServiceAttribute("ReleaseVersion")
                .map(value -> new HttpReply(200, TEXT, value.toString()))
                .orElseGet(() -> new HttpReply(500, TEXT, "Cassandra does not answer"));
    }

    private HttpReply getJobStatus(String id) {
        return jobs.find(id)
                .map(job -> new HttpReply(200, JSON, job.toString()))
                .orElseGet(() -> new HttpReply(
                        404, JSON, JsonNodeFactory.instance.objectNode().toString()));
    }

    private HttpReply startRebuild(Optional<String> source) {
        return submitJob("rebuild", () -> {
            if (shouldRebuildFail.getAsBoolean()) {
                throw new LabException("Error while rebuilding node: Stream failed");
            }
            new CassandraJmxOperations(address).rebuild(source.orElse(null));
        });
    }

    private HttpReply startDecommission() {
        return submitJob("decommission", () -> new CassandraJmxOperations(address).decommission());
    }

    private HttpReply submitJob(String type, Runnable action) {
        return new HttpReply(202, TEXT, jobs.submit(type, action));
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdown();
        jobs.close();
    }
}
