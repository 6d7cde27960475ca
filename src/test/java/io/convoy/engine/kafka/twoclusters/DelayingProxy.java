package io.convoy.engine.kafka.twoclusters;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Forwards one loopback port to another, and delays the bytes in each direction without limiting their rate. */
public final class DelayingProxy implements AutoCloseable {
    private final ServerSocket server;
    private final Duration delay;
    private final AtomicInteger connections = new AtomicInteger();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    public DelayingProxy(String address, int port, int targetPort, Duration roundTrip) throws IOException {
        server = new ServerSocket(port, 50, InetAddress.getByName(address));
        delay = roundTrip.dividedBy(2);
        var unused = threads.submit(() -> {
            while (true) {
                Socket client = server.accept();
                connections.incrementAndGet();
                Socket target = new Socket(address, targetPort);
                forward(client, target);
                forward(target, client);
            }
        });
    }

    public int countConnections() {
        return connections.get();
    }

    private void forward(Socket from, Socket to) {
        var unused = threads.submit(() -> {
            ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
            try (to) {
                to.setTcpNoDelay(true);
                byte[] buffer = new byte[1 << 18];
                for (int count = from.getInputStream().read(buffer);
                        count > 0;
                        count = from.getInputStream().read(buffer)) {
                    byte[] bytes = Arrays.copyOf(buffer, count);
                    var unusedWrite = writer.schedule(
                            () -> {
                                to.getOutputStream().write(bytes);
                                return bytes.length;
                            },
                            delay.toMillis(),
                            TimeUnit.MILLISECONDS);
                }
                return true;
            } finally {
                writer.shutdownNow();
            }
        });
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
    }
}
