package io.convoy.cli.demo;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** A keep-alive connection that costs little beside the server. It accepts only successful responses. */
public final class BenchConnection implements AutoCloseable {

    private static final String LENGTH = "content-length: ";

    private final Socket socket;
    private final byte[] buffer = new byte[16 * 1024];
    private boolean isWaiting;

    public BenchConnection(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
    }

    /** Reads the response to the previous request, and sends the next one. */
    public void send(byte[] request) throws IOException {
        awaitResponse();
        socket.getOutputStream().write(request);
        isWaiting = true;
    }

    private void awaitResponse() throws IOException {
        int size = 0;
        while (isWaiting) {
            int count = socket.getInputStream().read(buffer, size, buffer.length - size);
            if (count <= 0) {
                throw new IOException("The response is incomplete or too long");
            }
            size += count;
            isWaiting = !isComplete(new String(buffer, 0, size, StandardCharsets.ISO_8859_1));
        }
    }

    private static boolean isComplete(String response) throws IOException {
        int end = response.indexOf("\r\n\r\n");
        if (end < 0) {
            return false;
        }
        if (!response.startsWith("HTTP/1.1 20") && !response.startsWith("HTTP/1.1 304")) {
            throw new IOException(response);
        }
        int length = response.indexOf(LENGTH);
        return length < 0
                || response.length()
                        >= end
                                + 4
                                + Integer.parseInt(
                                        response, length + LENGTH.length(), response.indexOf('\r', length), 10);
    }

    @Override
    public void close() throws IOException {
        try (socket) {
            awaitResponse();
        }
    }
}
