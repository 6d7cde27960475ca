package io.convoy.cassandra.reaper;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.convoy.cassandra.link.UnreachableException;
import io.convoy.cassandra.model.Login;
import java.io.IOException;
import java.io.InputStream;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/** Sends HTTP requests to one Reaper server, after logging in if credentials are configured. */
final class ReaperHttpClient {

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_RESPONSE_BYTES = 16 << 20;
    private static final int MAX_ERROR_CHARS = 200;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient client = HttpClient.newBuilder()
            .connectTimeout(Duration.ofSeconds(5))
            .cookieHandler(new CookieManager())
            .build();
    private final String url;
    private Optional<String> token = Optional.empty();

    /**
     * Creates a client and logs in if a login is given.
     *
     * @param url Reaper's base URL, without a trailing slash
     */
    ReaperHttpClient(String url, Optional<Login> login) {
        this.url = url;
        login.ifPresent(this::logIn);
    }

    /**
     * Logs in and stores the bearer token. Newer Reaper versions return the token from {@code /login}; older ones set a
     * session cookie and serve the token at {@code /jwt}.
     */
    private void logIn(Login login) {
        String form = "username=" + urlEncode(login.user()) + "&password=" + urlEncode(login.password());
        ReaperResponse response = send(newRequest("/login")
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(form)));
        String body = response.requireSuccess(this).text();
        token = Optional.of(
                        body.strip().startsWith("{")
                                ? parseJson(body).path("token").asText()
                                : body.strip())
                .filter(ReaperHttpClient::isToken)
                .or(() -> Optional.of(get("/jwt").text().strip()).filter(ReaperHttpClient::isToken));
    }

    /** Returns whether the text has the form of a JSON Web Token. */
    private static boolean isToken(String text) {
        return text.matches("[A-Za-z0-9_=-]+\\.[A-Za-z0-9_=-]+\\.[A-Za-z0-9_.+/=-]*");
    }

    /** The status code and body of an HTTP response from Reaper. */
    record ReaperResponse(int status, String text) {

        ReaperResponse requireSuccess(ReaperHttpClient reaper) {
            if (status / 100 != 2) {
                throw new UnreachableException("Reaper at " + reaper.url + " answered " + status
                        + (status == 401 || status == 403
                                ? ": set access.reaper.credentials in the inventory"
                                : ": " + text.substring(0, Math.min(MAX_ERROR_CHARS, text.length()))));
            }
            return this;
        }
    }

    ReaperResponse get(String path) {
        return send(newRequest(path).GET()).requireSuccess(this);
    }

    JsonNode getJson(String path) {
        return parseJson(get(path).text());
    }

    /** Returns empty if Reaper answers 404. */
    Optional<JsonNode> findJson(String path) {
        ReaperResponse response = send(newRequest(path).GET());
        return response.status() == 404
                ? Optional.empty()
                : Optional.of(parseJson(response.requireSuccess(this).text()));
    }

    JsonNode post(String path) {
        return parseJson(send(newRequest(path).POST(BodyPublishers.noBody()))
                .requireSuccess(this)
                .text());
    }

    void put(String path) {
        send(newRequest(path).PUT(BodyPublishers.noBody())).requireSuccess(this);
    }

    private HttpRequest.Builder newRequest(String path) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(url + path)).timeout(REQUEST_TIMEOUT);
        token.ifPresent(bearerToken -> request.header("Authorization", "Bearer " + bearerToken));
        return request;
    }

    private ReaperResponse send(HttpRequest.Builder request) {
        try {
            HttpResponse<InputStream> response = client.send(request.build(), BodyHandlers.ofInputStream());
            try (InputStream body = response.body()) {
                return new ReaperResponse(
                        response.statusCode(), new String(body.readNBytes(MAX_RESPONSE_BYTES), StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UnreachableException("Reaper at " + url + " cannot be reached", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnreachableException("Interrupted while asking Reaper at " + url);
        }
    }

    private JsonNode parseJson(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new UnreachableException("What answers at " + url + " is not Reaper: it does not answer with JSON");
        }
    }

    static String urlEncode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
