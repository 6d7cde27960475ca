package io.convoy.jmx;

import java.io.IOException;
import java.net.Socket;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * Opens TLS connections to one machine.
 *
 * @param delegate opens the underlying connections
 * @param host the name that the server's certificate must contain if {@code checksNames} is set
 */
public record EncryptedSockets(ForeignSockets way, String host, SSLContext context, boolean checksNames)
        implements ForeignSockets {

    private static final int HANDSHAKE_MILLIS = 5_000;

    @Override
    public Socket open(int port) throws IOException {
        return encrypted(way.open(port));
    }

    /** Performs the TLS handshake over an open socket. The socket is closed if the handshake fails. */
    public SSLSocket encrypted(Socket plain) throws IOException {
        try {
            SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(plain, host, plain.getPort(), true);
            if (checksNames) {
                SSLParameters parameters = socket.getSSLParameters();
                parameters.setEndpointIdentificationAlgorithm("HTTPS");
                socket.setSSLParameters(parameters);
            }
            int patience = plain.getSoTimeout();
            socket.setSoTimeout(patience == 0 ? HANDSHAKE_MILLIS : patience);
            socket.startHandshake();
            socket.setSoTimeout(patience);
            return socket;
        } catch (IOException e) {
            plain.close();
            throw e;
        }
    }
}
