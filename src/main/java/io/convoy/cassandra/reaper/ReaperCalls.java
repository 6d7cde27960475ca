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
final class ReaperCalls {

    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final int LONGEST_ANSWER = 16 << 20;
    private static final int WORDS = 200;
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
    ReaperCalls(String url, Optional<Login> login) {
        this.url = url;
        login.ifPresent(this::logIn);
    }

    /**
     * Logs in and stores the bearer token. Newer Reaper versions return the token from {@code /login}; older ones set a
     * session cookie and serve the token at {@code /jwt}.
     */
    private void logIn(Login login) {
        String form = "username=" + encoded(login.user()) + "&password=" + encoded(login.password());
        Answer answer = send(request("/login")
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(form)));
        String given = answer.expected(this).text();
        token = Optional.of(
                        given.strip().startsWith("{")
                                ? parsed(given).path("token").asText()
                                : given.strip())
                .filter(ReaperCalls::isToken)
                .or(() -> Optional.of(get("/jwt").text().strip()).filter(ReaperCalls::isToken));
    }

    private static boolean isToken(String text) {
        return text.matches("[A-Za-z0-9_=-]+\\.[A-Za-z0-9_=-]+\\.[A-Za-z0-9_.+/=-]*");
    }

    /** The status code and body of an HTTP response from Reaper. */
    record Answer(int status, String text) {

        Answer expected(ReaperCalls calls) {
            if (status / 100 != 2) {
                throw new UnreachableException("Reaper at " + calls.url + " answered " + status
                        + (status == 401 || status == 403
                                ? ": set access.reaper.credentials in the inventory"
                                : ": " + text.substring(0, Math.min(WORDS, text.length()))));
            }
            return this;
        }
    }

    Answer get(String path) {
        return send(request(path).GET()).expected(this);
    }

    JsonNode read(String path) {
        return parsed(get(path).text());
    }

    void put(String path) {
        send(request(path).PUT(BodyPublishers.noBody())).expected(this);
    }

    private HttpRequest.Builder request(String path) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(url + path)).timeout(PATIENCE);
        token.ifPresent(given -> request.header("Authorization", "Bearer " + given));
        return request;
    }

    private Answer send(HttpRequest.Builder request) {
        try {
            HttpResponse<InputStream> response = client.send(request.build(), BodyHandlers.ofInputStream());
            try (InputStream body = response.body()) {
                return new Answer(
                        response.statusCode(), new String(body.readNBytes(LONGEST_ANSWER), StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UnreachableException("Reaper at " + url + " cannot be reached", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnreachableException("Interrupted while asking Reaper at " + url);
        }
    }

    private JsonNode parsed(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new UnreachableException("What answers at " + url + " is not Reaper: it does not answer with JSON");
        }
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
