package io.convoy.cassandra.access;

import io.convoy.inventory.keys.TlsContexts;
import io.convoy.inventory.model.NodeRoute.Tls;
import io.convoy.jmx.TlsSockets;
import io.convoy.jmx.HostSockets;
import java.io.IOException;
import java.net.Socket;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * Opens sockets to one node, with TLS if the inventory requires it.
 *
 * @param transport opens the underlying unencrypted sockets, directly or through a tunnel
 */
public record NodeSockets(Listener listener, HostSockets way, TlsContexts contexts) implements HostSockets {

    @Override
    public Socket open(int port) throws IOException {
        if (listener.tls().isEmpty()) {
            return way.open(port);
        }
        SSLContext context = context(listener.tls().get());
        return encrypted(way.open(port), context, listener.tls().get().checksNames());
    }

    /**
     * Returns the TLS context for the key store and trust store in the inventory. The exception names the store that is
     * unusable, and why.
     */
    public SSLContext context(Tls tls) throws IOException {
        try {
            return contexts.getContext(tls);
        } catch (TlsContexts.UnusableStoreException e) {
            throw new IOException(listener.place() + "." + e.getMessage());
        }
    }

    /** Performs the TLS handshake on a plain socket, and closes the socket if the handshake fails. */
    SSLSocket encrypted(Socket plain, SSLContext context, boolean checksNames) throws IOException {
        return new TlsSockets(way, listener.endpoint().host(), context, checksNames).startTls(plain);
    }
}
