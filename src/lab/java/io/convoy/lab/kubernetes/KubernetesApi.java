package io.convoy.lab.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.files.Pause;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One user's view of an API server, in plain HTTP and JSON: a witness that knows nothing of the client that Convoy uses. Paths are
 * those of {@link ResourceKind}.
 */
public final class KubernetesApi {

    private static final JsonMapper JSON = new JsonMapper();
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;

    private final HttpClient client;
    private final URI server;
    private final String token;

    KubernetesApi(HttpClient client, URI server, String token) {
        this.client = client;
        this.server = server;
        this.token = token;
    }

    /** The same server for the holder of another token. */
    public KubernetesApi as(String otherToken) {
        return new KubernetesApi(client, server, otherToken);
    }

    public Optional<ObjectNode> get(String path) {
        HttpResponse<String> answer = send(request(path).GET());
        return answer.statusCode() == NOT_FOUND ? Optional.empty() : Optional.of(read(answer));
    }

    public List<ObjectNode> list(String path) {
        List<ObjectNode> items = new ArrayList<>();
        read(send(request(path).GET())).path("items").forEach(item -> items.add((ObjectNode) item));
        return items;
    }

    public ObjectNode create(String path, JsonNode object) {
        return read(send(json(path, "application/json").POST(BodyPublishers.ofString(object.toString()))));
    }

    /** As {@link #create}, for an object that may be there already and is then left as it is. */
    public void createIfAbsent(String path, JsonNode object) {
        HttpResponse<String> answer =
                send(json(path, "application/json").POST(BodyPublishers.ofString(object.toString())));
        if (answer.statusCode() != CONFLICT) {
            read(answer);
        }
    }

    /** Merges into an object, or into its {@code …/status}; null deletes a field. */
    public ObjectNode merge(String path, JsonNode change) {
        return read(send(json(path, "application/merge-patch+json")
                .method("PATCH", BodyPublishers.ofString(change.toString()))));
    }

    /** Puts an object, or its {@code …/status}, in the place of the one of the same resource version. */
    public ObjectNode replace(String path, JsonNode object) {
        return read(send(json(path, "application/json").PUT(BodyPublishers.ofString(object.toString()))));
    }

    /** Server-side apply, as {@code kubectl apply --server-side} does it. */
    public ObjectNode apply(String path, String fieldManager, JsonNode object) {
        return read(send(json(path + "?force=true&fieldManager=" + fieldManager, "application/apply-patch+yaml")
                .method("PATCH", BodyPublishers.ofString(object.toString()))));
    }

    /** Asks for an object's end, which its finalizers may put off; nothing to do where there is none. */
    public void delete(String path) {
        HttpResponse<String> answer = send(request(path).DELETE());
        if (answer.statusCode() != NOT_FOUND) {
            read(answer);
        }
    }

    /** Whether the server is up and has made all that it starts with. */
    boolean isReady() {
        try {
            return send(request("readyz").GET()).statusCode() == 200;
        } catch (UncheckedIOException e) {
            return false;
        }
    }

    private HttpRequest.Builder json(String path, String type) {
        return request(path).header("Content-Type", type);
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(server.resolve("/" + path))
                .timeout(LIMIT)
                .header("Accept", "application/json")
                .header("Authorization", "Bearer " + token);
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return client.send(request.build(), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw Pause.interrupted(e);
        }
    }

    private static ObjectNode read(HttpResponse<String> answer) {
        try {
            JsonNode body = JSON.readTree(answer.body());
            if (answer.statusCode() < 300 && body instanceof ObjectNode object) {
                return object;
            }
            throw new KubernetesRefusal(
                    answer.statusCode(), body.path("message").asText(answer.body()));
        } catch (JsonProcessingException e) {
            throw new KubernetesRefusal(answer.statusCode(), answer.body());
        }
    }
}
