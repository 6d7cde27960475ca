package io.convoy;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** A loopback server for tests that responds in ways that violate the client's protocol. */
public final class HostileServer implements AutoCloseable {

    /** How the server treats each connection. */
    public enum Behaviour {
        /** Accepts the connection and never responds. */
        SILENT,
        /** Sends a few random bytes and then nothing. */
        GARBAGE,
        /** Sends random bytes without end. */
        ENDLESS,
        /**
         * Announces a 256 MiB response in the Cassandra protocol (or, for the next constant, the Kafka protocol) but
         * sends almost none of it.
         */
        HUGE_CASSANDRA,
        HUGE_KAFKA,
        /** Sends a byte every 50 ms, so that read timeouts never fire. */
        DRIPPING,
        /** Sends an HTTP response, whose first four bytes a Kafka client reads as a length of 1.2 GB. */
        WEB,
        /** Closes the connection immediately. */
        GONE
    }

    private static final byte[] HUGE_CASSANDRA_HEADER = {
        (byte) 0x84, 0, 0, 0, 0x02, 0x0f, (byte) 0xff, (byte) 0xff, (byte) 0xff
    };
    private static final byte[] HUGE_KAFKA_HEADER = {0x0f, (byte) 0xff, (byte) 0xff, (byte) 0xff, 0, 0, 0, 0};

    private final Behaviour behaviour;
    private final ServerSocket server;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final ExecutorService executor = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "hostile");
        thread.setDaemon(true);
        return thread;
    });

    public HostileServer(Behaviour behaviour) {
        this.behaviour = behaviour;
        try {
            server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException("There is no free port", e);
        }
        executor.execute(this::acceptConnections);
    }

    public int port() {
        return server.getLocalPort();
    }

    private void acceptConnections() {
        try {
            while (true) {
                Socket client = server.accept();
                executor.execute(() -> handleConnection(client));
            }
        } catch (IOException e) {
            // The server socket was closed.
        }
    }

    private void handleConnection(Socket client) {
        try (client) {
            writeResponse(client.getOutputStream());
        } catch (IOException e) {
            // The client has disconnected.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void writeResponse(OutputStream out) throws IOException, InterruptedException {
        byte[] noise = new byte[8192];
        new Random(1).nextBytes(noise);
        switch (behaviour) {
            case SILENT -> closed.await();
            case GARBAGE -> {
                out.write(Arrays.copyOf(noise, 200));
                closed.await();
            }
            case HUGE_CASSANDRA, HUGE_KAFKA -> {
                out.write(behaviour == Behaviour.HUGE_KAFKA ? HUGE_KAFKA_HEADER : HUGE_CASSANDRA_HEADER);
                out.write(new byte[1000]);
                closed.await();
            }
            case ENDLESS -> {
                while (closed.getCount() > 0) {
                    out.write(noise);
                }
            }
            case DRIPPING -> {
                while (!closed.await(50, TimeUnit.MILLISECONDS)) {
                    out.write(0);
                }
            }
            case WEB -> {
                out.write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                closed.await();
            }
            case GONE -> out.flush();
        }
    }

    @Override
    public void close() {
        closed.countDown();
        executor.shutdownNow();
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException("The server socket cannot be closed", e);
        }
    }
}
