package io.convoy.cli.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TruncatedResponseTest {
    @Test
    void aResponseThatEndsBeforeItsLengthIsAFailure() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ConvoyClient client =
                    new ConvoyClient(URI.create("http://127.0.0.1:" + server.getLocalPort()), Optional.empty());
            CompletableFuture<String> answer =
                    CompletableFuture.supplyAsync(() -> client.getAs("/program", "application/yaml"));

            try (Socket socket = server.accept()) {
                BufferedReader request = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
                request.lines().takeWhile(line -> !line.isEmpty()).forEach(line -> {});
                socket.getOutputStream()
                        .write("HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\nwaves: []\n".getBytes(US_ASCII));
            }

            assertThatThrownBy(answer::join).hasMessageContaining("127.0.0.1");
        }
    }
}
