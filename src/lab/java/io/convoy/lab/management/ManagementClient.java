package io.convoy.lab.management;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.convoy.lab.files.LabException;
import io.convoy.lab.files.LabWaits;
import java.io.IOException;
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

/**
 * The client with which the lab's simulated kubelet and Kubernetes operators call a pod's Management API. It throws
 * {@link LabException} if the pod does not respond.
 */
public record ManagementClient(String address) {

    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(5))
            .build();
    private static final JsonMapper JSON = new JsonMapper();

    public boolean isReady() {
        return send(newRequest("/api/v0/probes/readiness")).statusCode() == 200;
    }

    public void startCassandra() {
        post("/api/v0/lifecycle/start", 201);
    }

    /**
     * Starts a rebuild and returns the job's id. An empty source datacenter lets the node stream from any datacenter.
     */
    public String startRebuild(String source) {
        String query = source.isEmpty() ? "" : "?src_dc=" + URLEncoder.encode(source, StandardCharsets.UTF_8);
        return submitJob("/api/v1/ops/node/rebuild" + query);
    }

    /** Starts decommissioning the node and returns the job's id. */
    public String startDecommission() {
        return submitJob("/api/v1/ops/node/decommission?force=true");
    }

    /** Returns the job's status, or empty if the pod no longer knows the job. */
    public Optional<JsonNode> findJob(String id) {
        HttpResponse<String> response = send(newRequest("/api/v0/ops/executor/job?job_id=" + id));
        if (response.statusCode() == 404) {
            return Optional.empty();
        }
        try {
            return Optional.of(JSON.readTree(response.body()));
        } catch (IOException e) {
            throw new LabException(address + " answered " + response.body(), e);
        }
    }

    private String submitJob(String path) {
        return post(path, 202);
    }

    private String post(String path, int expectedStatus) {
        HttpResponse<String> response = send(newRequest(path).POST(BodyPublishers.noBody()));
        if (response.statusCode() != expectedStatus) {
            throw new LabException(address + path + " answered " + response.statusCode());
        }
        return response.body();
    }

    private HttpRequest.Builder newRequest(String path) {
        return HttpRequest.newBuilder(URI.create("http://" + address + ":" + ManagementApi.PORT + path))
                .timeout(Duration.ofSeconds(20));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return HTTP.send(request.build(), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new LabException("The Management API of " + address + " does not answer", e);
        } catch (InterruptedException e) {
            throw LabWaits.restoreInterruptAndWrap(e);
        }
    }
}
