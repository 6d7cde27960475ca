package io.convoy.lab.k8ssandra;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

/**
 * Answers the three requests with which the real k8ssandra-operator registers a cluster in Reaper, so that it reports Reaper
 * as running. It is the operator's HTTP proxy, and so receives the requests for every service name.
 */
record ReaperStub(HttpServer server) implements AutoCloseable {

    static final int PORT = 8080;

    static ReaperStub start(String address) {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(address, PORT), 0);
            server.createContext("/login", exchange -> reply(exchange, "{\"token\": \"lab\"}"));
            server.createContext("/cluster", exchange -> reply(exchange, "[]"));
            server.start();
            return new ReaperStub(server);
        } catch (IOException e) {
            throw new UncheckedIOException("Reaper's stub cannot listen on " + address, e);
        }
    }

    private static void reply(HttpExchange exchange, String json) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(json.getBytes(StandardCharsets.UTF_8));
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
