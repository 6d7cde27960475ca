package io.convoy.cli.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * Checks whether a server is ready. This is the health check for container images that contain only Java. It has its
 * own {@code main} method because a CLI command would load Quarkus on every check.
 */
public final class ReadinessProbe {

    private static final int TIMEOUT_MILLIS = 8_000;

    private ReadinessProbe() {}

    /** Checks the server whose URL is the first argument or, without arguments, the server in the same container. */
    public static void main(String... arguments) {
        System.exit(checkReadiness(resolveServerUri(System.getenv(), arguments), System.out));
    }

    static URI resolveServerUri(Map<String, String> environment, String... arguments) {
        return URI.create(
                arguments.length > 0
                        ? arguments[0]
                        : "http://127.0.0.1:" + ListeningPort.of(environment).port());
    }

    /** Prints the server's readiness response and returns the exit code: 0 if the server is ready, otherwise 1. */
    static int checkReadiness(URI server, PrintStream out) {
        try {
            HttpURLConnection connection = (HttpURLConnection)
                    server.resolve("/q/health/ready").toURL().openConnection();
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            boolean ready = connection.getResponseCode() == HttpURLConnection.HTTP_OK;
            try (InputStream body = ready ? connection.getInputStream() : connection.getErrorStream()) {
                out.println(body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8));
            }
            return ready ? 0 : 1;
        } catch (IOException e) {
            out.println("No answer from " + server + ": " + e.getMessage());
            return 1;
        }
    }
}
