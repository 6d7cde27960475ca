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
    public enum Manner {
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

    private static final byte[] CASSANDRA = {(byte) 0x84, 0, 0, 0, 0x02, 0x0f, (byte) 0xff, (byte) 0xff, (byte) 0xff};
    private static final byte[] KAFKA = {0x0f, (byte) 0xff, (byte) 0xff, (byte) 0xff, 0, 0, 0, 0};

    private final Manner manner;
    private final ServerSocket server;
    private final CountDownLatch over = new CountDownLatch(1);
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "hostile");
        thread.setDaemon(true);
        return thread;
    });

    public HostileServer(Manner manner) {
        this.manner = manner;
        try {
            server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException("There is no free port", e);
        }
        threads.execute(this::listen);
    }

    public int port() {
        return server.getLocalPort();
    }

    private void listen() {
        try {
            while (true) {
                Socket caller = server.accept();
                threads.execute(() -> answer(caller));
            }
        } catch (IOException e) {
            // The server socket was closed.
        }
    }

    private void answer(Socket caller) {
        try (caller) {
            speak(caller.getOutputStream());
        } catch (IOException e) {
            // The client has disconnected.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void speak(OutputStream out) throws IOException, InterruptedException {
        byte[] noise = new byte[8192];
        new Random(1).nextBytes(noise);
        switch (manner) {
            case SILENT -> over.await();
            case GARBAGE -> {
                out.write(Arrays.copyOf(noise, 200));
                over.await();
            }
            case HUGE_CASSANDRA, HUGE_KAFKA -> {
                out.write(manner == Manner.HUGE_KAFKA ? KAFKA : CASSANDRA);
                out.write(new byte[1000]);
                over.await();
            }
            case ENDLESS -> {
                while (over.getCount() > 0) {
                    out.write(noise);
                }
            }
            case DRIPPING -> {
                while (!over.await(50, TimeUnit.MILLISECONDS)) {
                    out.write(0);
                }
            }
            case WEB -> {
                out.write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                over.await();
            }
            case GONE -> out.flush();
        }
    }

    @Override
    public void close() {
        over.countDown();
        threads.shutdownNow();
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException("A port stays open", e);
        }
    }
}
