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

/** Listens on loopback, and answers what no honest server does. */
public final class HostileServer implements AutoCloseable {

    /** What it does with whoever connects. */
    public enum Manner {
        /** Takes what comes, and says nothing. */
        SILENT,
        /** Says something that is of no protocol, and then nothing. */
        GARBAGE,
        /** Never ends. */
        ENDLESS,
        /** As Cassandra and as Kafka, announces an answer of 256 MiB, of which almost nothing comes. */
        HUGE_CASSANDRA,
        HUGE_KAFKA,
        /** Says something every now and then, so that nobody who waits for the next byte gives up. */
        DRIPPING,
        /** A web server, whose first four letters are a length of 1.2 GB to Kafka's client. */
        WEB,
        /** Hangs up at once. */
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
            // It is closed.
        }
    }

    private void answer(Socket caller) {
        try (caller) {
            speak(caller.getOutputStream());
        } catch (IOException e) {
            // The caller has had enough.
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
