package io.convoy.api;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.PostgresForTests;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The server reads one large body at a time, so a request that fails must not keep the next one waiting. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class LargeUploadsTest {

    private static final String PATH = "/api/v1/inventory/imports?dryRun=true";
    private static final int MIB = 1 << 20;

    @Test
    void anUploadOverTheLimitIsToldTheLimit() throws IOException, InterruptedException {
        HttpResponse<String> response = send(HttpRequest.BodyPublishers.ofByteArray(new byte[18 * MIB]));

        assertThat(response.statusCode()).isEqualTo(413);
        assertThat(response.body()).contains("at most 17 MiB");
        assertThat(uploadLargeFile()).isEqualTo(422);
    }

    @Test
    void anUploadInChunksThatExceedsTheLimitBlocksNothing() throws InterruptedException {
        try {
            assertThat(send(HttpRequest.BodyPublishers.ofInputStream(
                                    () -> new ByteArrayInputStream(new byte[18 * MIB])))
                            .statusCode())
                    .isEqualTo(413);
        } catch (IOException e) {
            // The server may close the connection while the client is still sending.
        }

        await().atMost(Duration.ofMinutes(1)).until(() -> uploadLargeFile() == 422);
    }

    @Test
    void anUploadWhoseClientDisconnectsBlocksOnlyUntilThen() throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), RestAssured.port)) {
            String head = "POST " + PATH
                    + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: text/csv\r\nExpect: 100-continue\r\nContent-Length: "
                    + 2 * MIB + "\r\n\r\n";
            socket.getOutputStream().write(head.getBytes(StandardCharsets.UTF_8));
            socket.setSoTimeout(60_000);
            assertThat(new String(socket.getInputStream().readNBytes(12), StandardCharsets.UTF_8))
                    .isEqualTo("HTTP/1.1 100");
            assertThat(uploadLargeFile()).isEqualTo(503);
        }

        await().atMost(Duration.ofMinutes(1)).until(() -> uploadLargeFile() == 422);
    }

    /** Uploads 2 MiB that are no inventory, so the status is 422 if the server reads them. */
    private static int uploadLargeFile() {
        return given().contentType("text/csv")
                .body(new byte[2 * MIB])
                .post(PATH)
                .statusCode();
    }

    private static HttpResponse<String> send(HttpRequest.BodyPublisher body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + RestAssured.port + PATH))
                .header("Content-Type", "text/csv")
                .timeout(Duration.ofMinutes(1))
                .POST(body)
                .build();
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .build()
                .send(request, HttpResponse.BodyHandlers.ofString());
    }
}
