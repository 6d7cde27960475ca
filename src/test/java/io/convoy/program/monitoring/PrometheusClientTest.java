package io.convoy.program.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.convoy.common.base.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PrometheusClientTest {

    private volatile String request = "";

    @Test
    void aPartialAnswerIsRefusedWithoutQuotingTheStoragesAddress() {
        assertThatIllegalStateException()
                .isThrownBy(() -> evaluateWithWarning("remote_read: http://store/?key=secret: refused"))
                .withMessageNotContaining("secret");
        assertThat(request).contains("partial_response=false");
    }

    @Test
    void adviceOnTheQueryIsNoStorageFailure() throws IOException {
        assertThat(evaluateWithWarning("PromQL info: metric might not be a counter")
                        .has("result"))
                .isTrue();
    }

    private JsonNode evaluateWithWarning(String warning) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            request = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            byte[] body = Json.MAPPER.writeValueAsBytes(
                    Map.of("status", "success", "warnings", List.of(warning), "data", Map.of("result", List.of())));
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        try {
            URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
            return new PrometheusClient(PrometheusForTests.LOOPBACK_CLIENT, url, Map.of()).evaluate("up");
        } finally {
            server.stop(0);
        }
    }
}
