package io.convoy.cli.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Map;
import java.util.Optional;

/**
 * The host and port on which the server will listen. They are checked before startup, because Quarkus binds the port
 * last: a server whose port is taken would otherwise begin to execute migration steps and only then fail.
 */
public record ListeningPort(String host, int port) {

    private static final String DEFAULT_HOST = "127.0.0.1";
    private static final String DEFAULT_PORT = "8080";

    public static ListeningPort of(Map<String, String> environment) {
        String port = findSetting("quarkus.http.port", "QUARKUS_HTTP_PORT", environment)
                .or(() -> Optional.ofNullable(environment.get("CONVOY_PORT")))
                .orElse(DEFAULT_PORT);
        try {
            return new ListeningPort(
                    findSetting("quarkus.http.host", "QUARKUS_HTTP_HOST", environment)
                            .orElse(DEFAULT_HOST),
                    Integer.parseInt(port));
        } catch (NumberFormatException e) {
            throw new IllegalStateException("CONVOY_PORT is '" + port + "', which is not a number", e);
        }
    }

    private static Optional<String> findSetting(String property, String variable, Map<String, String> environment) {
        return Optional.ofNullable(System.getProperty(property))
                .or(() -> Optional.ofNullable(environment.get(variable)));
    }

    /**
     * Checks that the port can be bound.
     *
     * @throws IllegalStateException if it cannot, for example because another process listens on it
     */
    public void requireFree() {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(host), port));
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalStateException(
                    "Convoy cannot listen on " + host + ":" + port + " (" + e.getMessage()
                            + "): stop the program that uses this port, or choose another port with CONVOY_PORT",
                    e);
        }
    }
}
