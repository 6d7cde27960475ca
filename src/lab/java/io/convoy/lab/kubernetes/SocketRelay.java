package io.convoy.lab.kubernetes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/** Accepts connections on a TCP or Unix socket, and copies their bytes to and from another socket. It uses only the JDK. */
public final class SocketRelay implements AutoCloseable {

    /** Opens the connection to which an accepted one is relayed. */
    public interface Connector {
        SocketChannel connect(SocketChannel accepted) throws IOException;
    }

    private static final int BUFFER_BYTES = 16_384;

    private final ServerSocketChannel server;

    private SocketRelay(ServerSocketChannel server) {
        this.server = server;
    }

    public static SocketRelay open(SocketAddress address, Connector connector) throws IOException {
        SocketRelay relay = new SocketRelay(ServerSocketChannel.open(
                        address instanceof UnixDomainSocketAddress
                                ? StandardProtocolFamily.UNIX
                                : StandardProtocolFamily.INET)
                .bind(address));
        startDaemon(() -> relay.acceptAll(connector));
        return relay;
    }

    int port() {
        return server.socket().getLocalPort();
    }

    private void acceptAll(Connector connector) {
        try {
            while (server.isOpen()) {
                SocketChannel accepted = server.accept();
                startDaemon(() -> relay(accepted, connector));
            }
        } catch (IOException e) {
            // The relay has been closed.
        }
    }

    private static void relay(SocketChannel accepted, Connector connector) {
        try (accepted;
                SocketChannel target = connector.connect(accepted)) {
            startDaemon(() -> copy(accepted, target));
            copy(target, accepted);
        } catch (IOException e) {
            // The target is down, which the caller learns from its closed connection.
        }
    }

    private static void copy(SocketChannel from, SocketChannel to) {
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        try (to) {
            while (from.read(buffer.clear()) >= 0) {
                // A blocking channel writes the whole buffer.
                to.write(buffer.flip());
            }
        } catch (IOException e) {
            // One side has closed the connection.
        }
    }

    private static void startDaemon(Runnable task) {
        Thread thread = new Thread(task, "lab-relay");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
