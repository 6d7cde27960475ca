package io.convoy.lab.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import javax.net.ssl.SSLContext;

/**
 * The HTTPS server of an admission webhook. While it is down, the API server rejects every request that the
 * webhook should validate.
 */
public final class AdmissionWebhookServer implements AutoCloseable {

    private static final JsonMapper JSON = new JsonMapper();

    private final HttpsServer server;
    private final ExecutorService threads;

    private AdmissionWebhookServer(HttpsServer server, ExecutorService threads) {
        this.server = server;
        this.threads = threads;
    }

    /** Returns a handler that rejects an admission request if the validator returns a reason. */
    public static Function<JsonNode, ObjectNode> validateWith(Function<JsonNode, Optional<String>> validator) {
        return request -> {
            Optional<String> reason = validator.apply(request);
            ObjectNode response = JsonNodeFactory.instance.objectNode().put("allowed", reason.isEmpty());
            reason.ifPresent(message -> response.putObject("status").put("message", message));
            return response;
        };
    }

    /** Returns a handler that allows every request, and changes the object with the JSON patch that the mutator returns. */
    public static Function<JsonNode, ObjectNode> mutateWith(Function<JsonNode, ArrayNode> mutator) {
        return request -> JsonNodeFactory.instance
                .objectNode()
                .put("allowed", true)
                .put("patchType", "JSONPatch")
                .put("patch", mutator.apply(request.path("object")).toString().getBytes(StandardCharsets.UTF_8));
    }

    static AdmissionWebhookServer open(String address, SSLContext sslContext, Function<JsonNode, ObjectNode> handler) {
        try {
            HttpsServer server = HttpsServer.create(new InetSocketAddress(address, 0), 0);
            ExecutorService threads = Executors.newCachedThreadPool();
            server.setExecutor(threads);
            server.setHttpsConfigurator(new HttpsConfigurator(sslContext));
            server.createContext("/", exchange -> handleReview(exchange, handler));
            server.start();
            return new AdmissionWebhookServer(server, threads);
        } catch (IOException e) {
            throw new UncheckedIOException("No webhook can be opened on " + address, e);
        }
    }

    int port() {
        return server.getAddress().getPort();
    }

    private static void handleReview(HttpExchange exchange, Function<JsonNode, ObjectNode> handler) throws IOException {
        try (exchange) {
            JsonNode review = JSON.readTree(exchange.getRequestBody());
            byte[] body = buildReviewResponse(review, handler.apply(review.path("request")))
                    .toString()
                    .getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private static ObjectNode buildReviewResponse(JsonNode review, ObjectNode response) {
        ObjectNode reviewResponse = JsonNodeFactory.instance.objectNode();
        reviewResponse.set("apiVersion", review.path("apiVersion"));
        reviewResponse.set("kind", review.path("kind"));
        reviewResponse.set("response", response);
        response.set("uid", review.at("/request/uid"));

        return reviewResponse;
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdown();
    }
}
