package io.convoy.cli.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * One HTTP request. It uses {@link HttpURLConnection}, because {@code java.net.http.HttpClient} sets up TLS and several
 * threads even for a plain request, which takes longer than everything else that a short CLI command does.
 */
final class HttpCall {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    static {
        // The JDK would silently repeat a POST whose response was lost, although the server may have executed it.
        System.setProperty("sun.net.http.retryPost", "false");
    }

    /** A response. The names of its headers are in lower case. */
    record Response(int status, Map<String, String> headers, String body) {

        Optional<String> findHeader(String name) {
            return Optional.ofNullable(headers.get(name.toLowerCase(Locale.ROOT)));
        }
    }

    private final String method;
    private final URI url;
    private final Map<String, String> headers = new LinkedHashMap<>();
    private byte[] body = new byte[0];

    HttpCall(String method, URI url) {
        this.method = method;
        this.url = url;
    }

    HttpCall header(String name, String value) {
        headers.put(name, value);
        return this;
    }

    HttpCall body(byte[] content, String mediaType) {
        body = content;
        return header("Content-Type", mediaType);
    }

    /** Sends the request. Redirects are not followed, so that a token reaches only the server that it is meant for. */
    Response send(Duration responseTimeout) throws IOException {
        if (!(url.toURL().openConnection() instanceof HttpURLConnection connection)) {
            throw new IOException(url + " is not an HTTP address");
        }
        connection.setRequestMethod(method);
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(Math.toIntExact(CONNECT_TIMEOUT.toMillis()));
        connection.setReadTimeout(Math.toIntExact(responseTimeout.toMillis()));
        headers.forEach(connection::setRequestProperty);
        if (method.equals("POST") || method.equals("PUT")) {
            connection.setDoOutput(true);
            try (OutputStream out = connection.getOutputStream()) {
                out.write(body);
            }
        }
        int status = connection.getResponseCode();
        try (InputStream in = status >= HttpURLConnection.HTTP_BAD_REQUEST
                ? connection.getErrorStream()
                : connection.getInputStream()) {
            byte[] content = in == null ? new byte[0] : in.readAllBytes();
            // HttpURLConnection reports a connection that closes early as an ordinary end of the body.
            if (in != null && content.length < connection.getContentLengthLong()) {
                throw new IOException("The response is incomplete");
            }
            return new Response(status, readHeaders(connection), new String(content, StandardCharsets.UTF_8));
        }
    }

    private static Map<String, String> readHeaders(HttpURLConnection connection) {
        Map<String, String> headers = new HashMap<>();
        // Index 0 is the status line.
        for (int index = 1; connection.getHeaderFieldKey(index) != null; index++) {
            headers.putIfAbsent(
                    connection.getHeaderFieldKey(index).toLowerCase(Locale.ROOT), connection.getHeaderField(index));
        }
        return headers;
    }
}
