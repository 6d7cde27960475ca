package io.convoy.lab.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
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
 * The HTTPS server of a validating admission webhook. While it is down, the API server rejects every request that the
 * webhook should validate.
 */
public final class ValidatingWebhookServer implements AutoCloseable {

    private static final JsonMapper JSON = new JsonMapper();

    private final HttpsServer server;
    private final ExecutorService threads;

    private ValidatingWebhookServer(HttpsServer server, ExecutorService threads) {
        this.server = server;
        this.threads = threads;
    }

    /** Starts the server. An admission request is rejected if the validator returns a reason. */
    static ValidatingWebhookServer open(
            String address, SSLContext sslContext, Function<JsonNode, Optional<String>> validator) {
        try {
            HttpsServer server = HttpsServer.create(new InetSocketAddress(address, 0), 0);
            ExecutorService threads = Executors.newCachedThreadPool();
            server.setExecutor(threads);
            server.setHttpsConfigurator(new HttpsConfigurator(sslContext));
            server.createContext("/", exchange -> handleReview(exchange, validator));
            server.start();
            return new ValidatingWebhookServer(server, threads);
        } catch (IOException e) {
            throw new UncheckedIOException("No webhook can be opened on " + address, e);
        }
    }

    int port() {
        return server.getAddress().getPort();
    }

    private static void handleReview(HttpExchange exchange, Function<JsonNode, Optional<String>> validator)
            throws IOException {
        try (exchange) {
            JsonNode review = JSON.readTree(exchange.getRequestBody());
            byte[] body = buildReviewResponse(review, validator.apply(review.path("request")))
                    .toString()
                    .getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private static ObjectNode buildReviewResponse(JsonNode review, Optional<String> rejectionReason) {
        ObjectNode reviewResponse = JsonNodeFactory.instance.objectNode();
        reviewResponse.set("apiVersion", review.path("apiVersion"));
        reviewResponse.set("kind", review.path("kind"));
        ObjectNode response = reviewResponse.putObject("response").put("allowed", rejectionReason.isEmpty());
        response.set("uid", review.at("/request/uid"));
        rejectionReason.ifPresent(reason -> response.putObject("status").put("message", reason));
        return reviewResponse;
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdown();
    }
}
