package io.convoy.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An HTTP client for the API of a Convoy server. {@code CONVOY_URL} gives the server's address, and {@code
 * CONVOY_TOKEN} the bearer token if the server requires one.
 */
public final class ConvoyClient {

    private static final Duration CONNECT = Duration.ofSeconds(5);
    private static final Duration ANSWER = Duration.ofMinutes(2);

    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(CONNECT).build();
    private final ObjectMapper json = new ObjectMapper();
    private final URI base;
    private final Optional<String> token;

    public ConvoyClient(URI base, Optional<String> token) {
        this.base = base;
        this.token = token;
    }

    public static ConvoyClient of(Map<String, String> environment) {
        String port = environment.getOrDefault("CONVOY_PORT", "8080");
        return new ConvoyClient(
                URI.create(environment.getOrDefault("CONVOY_URL", "http://127.0.0.1:" + port)),
                Optional.ofNullable(environment.get("CONVOY_TOKEN")));
    }

    /** Returns the absolute URL of a page of the web console. */
    public URI address(String path) {
        return base.resolve(path);
    }

    public JsonNode get(String path) {
        return read(send("GET", path, BodyPublishers.noBody(), "application/json"));
    }

    public <T> T get(String path, Class<T> type) {
        return Answers.read(get(path), type);
    }

    /** Reads the items of one page of a list. */
    public <T> List<T> getItems(String path, Class<T> type) {
        return Answers.readAll(get(path).path("items"), type);
    }

    /** Returns a resource as text in the given media type, for example {@code text/markdown}. */
    public String getAs(String path, String mediaType) {
        return PlainText.of(
                send("GET", path, BodyPublishers.noBody(), mediaType).body());
    }

    public JsonNode post(String path, Object body) {
        return read(send("POST", path, jsonOf(body), "application/json"));
    }

    /** Posts a JSON body and returns the response as text in the given media type. */
    public String postFor(String path, Object body, String mediaType) {
        return PlainText.of(send("POST", path, jsonOf(body), mediaType).body());
    }

    public JsonNode postBytes(String path, byte[] body) {
        return read(send("POST", path, BodyPublishers.ofByteArray(body), "application/json"));
    }

    /** Uploads files as a multipart form and returns the JSON response. */
    public JsonNode postForm(String path, FormFiles form) {
        return read(send(formRequest(path, form, "application/json")));
    }

    /** Uploads files as a multipart form and returns the response as text in the given media type. */
    public String postFormFor(String path, FormFiles form, String mediaType) {
        return PlainText.of(send(formRequest(path, form, mediaType)).body());
    }

    private HttpRequest.Builder formRequest(String path, FormFiles form, String accept) {
        return request("POST", path, BodyPublishers.ofByteArray(form.content()), accept)
                .header("Content-Type", form.mediaType());
    }

    public JsonNode postText(String path, byte[] body, String mediaType) {
        return read(send(request("POST", path, BodyPublishers.ofByteArray(body), "application/json")
                .header("Content-Type", mediaType)));
    }

    public JsonNode put(String path, Object body) {
        return put(path, jsonOf(body), "application/json");
    }

    public JsonNode putYaml(String path, byte[] body) {
        return put(path, BodyPublishers.ofByteArray(body), "application/yaml");
    }

    private JsonNode put(String path, BodyPublisher body, String mediaType) {
        HttpRequest.Builder request =
                request("PUT", path, body, "application/json").header("Content-Type", mediaType);
        return read(send(path.startsWith("/program") ? overThePresent(request) : request));
    }

    /** Makes the request conditional on the program's current ETag, or on there being no program yet. */
    private HttpRequest.Builder overThePresent(HttpRequest.Builder request) {
        return send("GET", "/program", BodyPublishers.noBody(), "application/json")
                .headers()
                .firstValue("ETag")
                .map(tag -> request.header("If-Match", tag))
                .orElseGet(() -> request.header("If-None-Match", "*"));
    }

    public void delete(String path) {
        send("DELETE", path, BodyPublishers.noBody(), "application/json");
    }

    /** Returns whether the server's readiness check succeeds. */
    public boolean isReady() {
        try {
            HttpRequest request = HttpRequest.newBuilder(base.resolve("/q/health/ready"))
                    .timeout(CONNECT)
                    .build();
            return http.send(request, BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private HttpResponse<String> send(String method, String path, BodyPublisher body, String accept) {
        return send(request(method, path, body, accept)
                .header(
                        "Content-Type",
                        path.startsWith("/inventory/imports") ? "application/octet-stream" : "application/json"));
    }

    private HttpRequest.Builder request(String method, String path, BodyPublisher body, String accept) {
        return HttpRequest.newBuilder(base.resolve("/api/v1" + path))
                .timeout(ANSWER)
                .header("Accept", accept)
                .method(method, body);
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        token.ifPresent(value -> request.header("Authorization", "Bearer " + value));
        try {
            HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
            if (response.statusCode() >= 400) {
                throw refused(response);
            }
            return response;
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "No Convoy answers at " + base + ": start one with ./convoy up, or set CONVOY_URL", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for a response from " + base, e);
        }
    }

    private ApiRefusal refused(HttpResponse<String> response) {
        try {
            return ApiRefusal.of(response.statusCode(), json.readTree(PlainText.ofJson(response.body())));
        } catch (IOException e) {
            return ApiRefusal.of(response.statusCode(), json.createObjectNode());
        }
    }

    private BodyPublisher jsonOf(Object body) {
        try {
            return BodyPublishers.ofByteArray(json.writeValueAsBytes(body));
        } catch (IOException e) {
            throw new UncheckedIOException("The request cannot be written as JSON", e);
        }
    }

    private JsonNode read(HttpResponse<String> response) {
        try {
            return json.readTree(PlainText.ofJson(response.body()));
        } catch (IOException e) {
            throw new UncheckedIOException(base + " answered something other than JSON", e);
        }
    }
}
