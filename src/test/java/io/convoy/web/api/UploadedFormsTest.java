package io.convoy.web.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.PostgresForTests;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class UploadedFormsTest {

    private static final String IMPORTS = "/api/v1/inventory/imports?dryRun=true";
    private static final String MULTIPART = "multipart/form-data; boundary=b";
    private static final String FORM =
            "--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.csv\"\r\nContent-Type: text/csv; charset=UTF-8\r\n\r\ncluster,kind\r\n--b--\r\n";

    @Test
    void aTruncatedFormIsAClientError() throws IOException {
        assertThat(send(IMPORTS, MULTIPART, FORM.substring(0, FORM.length() - 12)))
                .isEqualTo(400);
    }

    @Test
    void theConsoleRefusesANamelessPartABrokenEscapeAndAnUnknownCharset() throws IOException {
        assertThat(send("/ui/import", MULTIPART, "--b\r\nContent-Disposition: form-data\r\n\r\nx\r\n--b--\r\n"))
                .isEqualTo(422);
        assertThat(send("/ui/rules", ConsoleOperations.FORM_MEDIA_TYPE, "text=%zz"))
                .isEqualTo(400);
        assertThat(send("/ui/rules", ConsoleOperations.FORM_MEDIA_TYPE + "; charset=zz", "text=a"))
                .isEqualTo(415);
    }

    @Test
    void noDamagedFormIsAServerError() throws IOException {
        FuzzStrings fuzz = new FuzzStrings(new Random(1));
        for (int i = 0; i < 200; i++) {
            String form = fuzz.mutate(FORM);
            assertThat(send(IMPORTS, MULTIPART, form)).as(form).isBetween(400, 499);
        }
    }

    @Test
    void anUploadIsPrivateAndNeedsNoSharedSubdirectory() throws IOException {
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        byte[] request = toRequest(IMPORTS, MULTIPART, FORM.replace("cluster,kind", "x".repeat(200_000)));
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), RestAssured.port)) {
            socket.getOutputStream().write(request, 0, request.length / 2);

            await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(() -> assertThat(
                            temporary.toFile().list((parent, name) -> name.matches("resteasy-reactive.*upload")))
                    .isNotEmpty()
                    .allSatisfy(name -> assertThat(Files.getPosixFilePermissions(temporary.resolve(name)))
                            .isEqualTo(PosixFilePermissions.fromString("rw-------"))));
        }
    }

    private static int send(String path, String type, String form) throws IOException {
        return RawHttp.send(toRequest(path, type, form), Duration.ofMinutes(1)).status();
    }

    private static byte[] toRequest(String path, String type, String form) {
        return String.join(
                        "\r\n",
                        "POST " + path + " HTTP/1.1",
                        "Host: 127.0.0.1",
                        "Connection: close",
                        "Sec-Fetch-Site: same-origin",
                        "Content-Type: " + type,
                        "Content-Length: " + form.getBytes(StandardCharsets.UTF_8).length,
                        "",
                        form)
                .getBytes(StandardCharsets.UTF_8);
    }
}
