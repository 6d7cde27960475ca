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

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(2);

    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(CONNECT_TIMEOUT).build();
    private final ObjectMapper mapper = new ObjectMapper();
    private final URI baseUrl;
    private final Optional<String> token;

    public ConvoyClient(URI baseUrl, Optional<String> token) {
        this.baseUrl = baseUrl;
        this.token = token;
    }

    public static ConvoyClient fromEnvironment(Map<String, String> environment) {
        String port = environment.getOrDefault("CONVOY_PORT", "8080");
        return new ConvoyClient(
                URI.create(environment.getOrDefault("CONVOY_URL", "http://127.0.0.1:" + port)),
                Optional.ofNullable(environment.get("CONVOY_TOKEN")));
    }

    /** Returns the absolute URL of a page of the web console. */
    public URI resolveUrl(String path) {
        return baseUrl.resolve(path);
    }

    public JsonNode get(String path) {
        return parseJson(send("GET", path, BodyPublishers.noBody(), "application/json"));
    }

    public <T> T get(String path, Class<T> type) {
        return ApiResponses.read(get(path), type);
    }

    /** Reads the items of one page of a list. */
    public <T> List<T> getItems(String path, Class<T> type) {
        return ApiResponses.readAll(get(path).path("items"), type);
    }

    /** Returns a resource as text in the given media type, for example {@code text/markdown}. */
    public String getAs(String path, String mediaType) {
        return TerminalSanitizer.sanitize(
                send("GET", path, BodyPublishers.noBody(), mediaType).body());
    }

    public JsonNode post(String path, Object body) {
        return parseJson(send("POST", path, toJsonBody(body), "application/json"));
    }

    /** Posts a JSON body and returns the response as text in the given media type. */
    public String postAs(String path, Object body, String mediaType) {
        return TerminalSanitizer.sanitize(
                send("POST", path, toJsonBody(body), mediaType).body());
    }

    public JsonNode postBytes(String path, byte[] body) {
        return parseJson(send("POST", path, BodyPublishers.ofByteArray(body), "application/json"));
    }

    /** Uploads files as a multipart form and returns the JSON response. */
    public JsonNode postForm(String path, MultipartForm form) {
        return parseJson(send(newFormRequest(path, form, "application/json")));
    }

    /** Uploads files as a multipart form and returns the response as text in the given media type. */
    public String postFormAs(String path, MultipartForm form, String mediaType) {
        return TerminalSanitizer.sanitize(
                send(newFormRequest(path, form, mediaType)).body());
    }

    private HttpRequest.Builder newFormRequest(String path, MultipartForm form, String accept) {
        return newRequest("POST", path, BodyPublishers.ofByteArray(form.content()), accept)
                .header("Content-Type", form.mediaType());
    }

    public JsonNode postText(String path, byte[] body, String mediaType) {
        return parseJson(send(newRequest("POST", path, BodyPublishers.ofByteArray(body), "application/json")
                .header("Content-Type", mediaType)));
    }

    public JsonNode put(String path, Object body) {
        return put(path, toJsonBody(body), "application/json");
    }

    public JsonNode putYaml(String path, byte[] body) {
        return putText(path, body, "application/yaml");
    }

    public JsonNode putText(String path, byte[] body, String mediaType) {
        return put(path, BodyPublishers.ofByteArray(body), mediaType);
    }

    private JsonNode put(String path, BodyPublisher body, String mediaType) {
        HttpRequest.Builder request =
                newRequest("PUT", path, body, "application/json").header("Content-Type", mediaType);
        return parseJson(send(path.startsWith("/program") ? withProgramPrecondition(request) : request));
    }

    /**
     * Makes an update of the program (the fleet's migration schedule) conditional, so that it cannot overwrite a
     * concurrent change. It sends the current ETag in {@code If-Match}, or {@code If-None-Match: *} if there is no
     * program yet.
     */
    private HttpRequest.Builder withProgramPrecondition(HttpRequest.Builder request) {
        return send("GET", "/program", BodyPublishers.noBody(), "application/json")
                .headers()
                .firstValue("ETag")
                .map(etag -> request.header("If-Match", etag))
                .orElseGet(() -> request.header("If-None-Match", "*"));
    }

    public void delete(String path) {
        send("DELETE", path, BodyPublishers.noBody(), "application/json");
    }

    /** Returns whether the server's readiness check succeeds. */
    public boolean isReady() {
        try {
            HttpRequest request = HttpRequest.newBuilder(baseUrl.resolve("/q/health/ready"))
                    .timeout(CONNECT_TIMEOUT)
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
        return send(newRequest(method, path, body, accept)
                .header(
                        "Content-Type",
                        path.startsWith("/inventory/imports") ? "application/octet-stream" : "application/json"));
    }

    private HttpRequest.Builder newRequest(String method, String path, BodyPublisher body, String accept) {
        return HttpRequest.newBuilder(baseUrl.resolve("/api/v1" + path))
                .timeout(RESPONSE_TIMEOUT)
                .header("Accept", accept)
                .method(method, body);
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        token.ifPresent(value -> request.header("Authorization", "Bearer " + value));
        try {
            HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
            if (response.statusCode() >= 400) {
                throw toException(response);
            }
            return response;
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "No Convoy answers at " + baseUrl + ": start one with ./convoy up, or set CONVOY_URL", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for a response from " + baseUrl, e);
        }
    }

    private ApiErrorException toException(HttpResponse<String> response) {
        try {
            return ApiErrorException.of(
                    response.statusCode(), mapper.readTree(TerminalSanitizer.sanitizeJson(response.body())));
        } catch (IOException e) {
            return ApiErrorException.of(response.statusCode(), mapper.createObjectNode());
        }
    }

    private BodyPublisher toJsonBody(Object body) {
        try {
            return BodyPublishers.ofByteArray(mapper.writeValueAsBytes(body));
        } catch (IOException e) {
            throw new UncheckedIOException("The request cannot be written as JSON", e);
        }
    }

    private JsonNode parseJson(HttpResponse<String> response) {
        try {
            return mapper.readTree(TerminalSanitizer.sanitizeJson(response.body()));
        } catch (IOException e) {
            throw new UncheckedIOException(baseUrl + " answered something other than JSON", e);
        }
    }
}
