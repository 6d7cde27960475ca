package io.convoy.cli.demo;

import io.convoy.cli.client.ConvoyClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Jobs that ask for a cluster's status, each over a connection of its own, in a thread that costs next to nothing. */
final class BenchPollers implements AutoCloseable {

    /** The polled cluster, which is never migrated. */
    static final String STATUS = "/clusters/polled/status";

    private static final String INVENTORY = """
            {apiVersion: convoy/v1, kind: Inventory, fleet: polled, clusters: [{name: polled, kind: kafka, version: 3.9.2,
              datacenters: [{name: old, provider: lab, region: loopback, racks: [{name: r1, nodes: 3}]}]}]}
            """;

    private static final int LONGEST_ANSWER = 64 * 1024;

    private final List<SocketChannel> connections = new ArrayList<>();
    private final ByteBuffer answer = ByteBuffer.allocateDirect(LONGEST_ANSWER);

    BenchPollers(int port, int jobs) throws IOException {
        for (int job = 0; job < jobs; job++) {
            connections.add(SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
        }
    }

    /** Imports the polled cluster. */
    static void prepare(ConvoyClient client) {
        client.postBytes("/inventory/imports?format=yaml", INVENTORY.getBytes(StandardCharsets.UTF_8));
    }

    static byte[] get(String path, String... headers) {
        String more = headers.length == 0 ? "" : String.join("\r\n", headers) + "\r\n";
        return ("GET /api/v1" + path + " HTTP/1.1\r\nHost: 127.0.0.1\r\n" + more + "\r\n")
                .getBytes(StandardCharsets.US_ASCII);
    }

    void ask(byte[] request) throws IOException {
        for (SocketChannel connection : connections) {
            connection.write(ByteBuffer.wrap(request));
        }
    }

    /** When each job got its answer, as the machine's counter, the first one first. */
    List<Long> awaitAnswers() throws IOException {
        List<Long> times = new ArrayList<>();
        try (Selector selector = Selector.open()) {
            for (SocketChannel connection : connections) {
                connection.configureBlocking(false);
                connection.register(selector, SelectionKey.OP_READ);
            }
            while (times.size() < connections.size()) {
                selector.select(key -> {
                    read((SocketChannel) key.channel());
                    if (key.attach("answered") == null) {
                        times.add(System.nanoTime());
                    }
                });
                // Real jobs have machines of their own: the server does not pay for waking each of them.
                LockSupport.parkNanos(1_000_000);
            }
        }
        return times;
    }

    private void read(SocketChannel connection) {
        try {
            connection.read(answer.clear());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        for (SocketChannel connection : connections) {
            connection.close();
        }
    }
}
