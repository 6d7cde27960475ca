package io.convoy.api;

import io.restassured.RestAssured;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends bytes as they are: clients in libraries refuse to send what attackers do. */
final class RawHttp {

    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] (\\d{3})");
    private static final String STREAM = "text/event-stream";
    private static final int MOST_READ = 4 << 20;

    /** An address of its own: whoever guesses tokens is throttled, and other tests shall not be. */
    private static final String GUESSER = "127.66.0.1";

    private RawHttp() {}

    /**
     * What came back.
     *
     * @param status 0 where nothing did
     */
    record Reply(int status, String text, Duration took) {}

    /** Waits no longer than that for the next byte, and not for the end of a stream of events. */
    static Reply send(byte[] request, Duration longest) throws IOException {
        long begin = System.nanoTime();
        ByteArrayOutputStream read = new ByteArrayOutputStream();
        try (Socket socket = new Socket(
                InetAddress.getLoopbackAddress(),
                RestAssured.port,
                InetAddress.getByName(isSignIn(request) ? GUESSER : "127.0.0.1"),
                0)) {
            socket.setSoTimeout((int) longest.toMillis());
            socket.getOutputStream().write(request);
            read(socket.getInputStream(), read);
        } catch (SocketTimeoutException | SocketException e) {
            // What has come until then is the answer: the server may cut the connection before it has read everything.
        }
        String text = read.toString(StandardCharsets.UTF_8);
        Matcher status = STATUS.matcher(text);
        return new Reply(
                status.lookingAt() ? Integer.parseInt(status.group(1)) : 0,
                text,
                Duration.ofNanos(System.nanoTime() - begin));
    }

    private static boolean isSignIn(byte[] request) {
        return new String(request, StandardCharsets.ISO_8859_1).startsWith("POST /sign-in");
    }

    private static void read(InputStream answer, ByteArrayOutputStream read) throws IOException {
        byte[] part = new byte[8192];
        int length = answer.read(part);
        while (length >= 0 && read.size() < MOST_READ) {
            read.write(part, 0, length);
            if (new String(part, 0, length, StandardCharsets.ISO_8859_1)
                    .toLowerCase(Locale.ROOT)
                    .contains(STREAM)) {
                return;
            }
            length = answer.read(part);
        }
    }
}
