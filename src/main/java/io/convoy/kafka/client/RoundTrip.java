package io.convoy.kafka.client;

import io.convoy.kafka.model.MovingNodes;
import io.convoy.plan.model.PlannedNode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Measures the network round-trip time to a machine by how quickly it accepts or refuses a TCP connection. */
public final class RoundTrip {

    private static final int PATIENCE_MILLIS = 1000;
    private static final int TRIES = 3;

    private RoundTrip() {}

    /**
     * Estimates the round-trip time between the old and new brokers as the sum of Convoy's times to both. That is an
     * upper bound, and accurate if Convoy is close to one side. Returns empty if a side does not respond.
     */
    public static Optional<Duration> between(MovingNodes nodes) {
        return to(nodes.sources(), nodes.port())
                .flatMap(there -> to(nodes.target(), nodes.port()).map(there::plus));
    }

    private static Optional<Duration> to(List<PlannedNode> nodes, int port) {
        return nodes.stream()
                .flatMap(node -> node.address().stream())
                .limit(1)
                .flatMap(address -> Stream.generate(() -> to(address, port)).limit(TRIES))
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder());
    }

    private static Optional<Duration> to(String address, int port) {
        long began = System.nanoTime();
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), PATIENCE_MILLIS);
        } catch (ConnectException refused) {
            return Optional.of(Duration.ofNanos(System.nanoTime() - began));
        } catch (IOException e) {
            return Optional.empty();
        }
        return Optional.of(Duration.ofNanos(System.nanoTime() - began));
    }
}
