package io.convoy.engine.k8ssandra.rebuild;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.common.base.Json;
import io.convoy.engine.k8ssandra.client.KubernetesException;
import io.convoy.engine.k8ssandra.client.KubernetesSide;
import io.convoy.engine.k8ssandra.client.PodHttpClient;
import io.convoy.engine.k8ssandra.model.CassandraDatacenter.PodNode;
import io.convoy.engine.k8ssandra.model.K8ssandraDatacenter;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.inventory.model.Endpoint;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Starts and polls asynchronous jobs through the Management API of Cassandra pods. A pod loses its jobs when it
 * restarts.
 */
record ManagementApiJobs(PodHttpClient http) {

    static final ManagementApiJobs PLAIN = new ManagementApiJobs(PodHttpClient.PLAIN);

    private static final int NOT_FOUND = 404;

    /**
     * The state of one job.
     *
     * @param status {@code WAITING} while the job is queued or running, then {@code COMPLETED} or {@code ERROR}
     */
    record JobStatus(String status, String error) {}

    /** Creates a client that presents the same certificate as the datacenter's operator, if one is configured. */
    static ManagementApiJobs of(KubernetesSide side, K8ssandraDatacenter datacenter) {
        return new ManagementApiJobs(datacenter
                .findText("managementApiAuth", "manual", "clientSecretName")
                .map(name -> side.find(
                                ResourceKind.SECRET, side.locate(datacenter).place(), name)
                        .orElseThrow(() -> new KubernetesException("The new side has no secret " + name, true)))
                .map(PodHttpClient::mutualTls)
                .orElse(PodHttpClient.PLAIN));
    }

    /**
     * Starts a rebuild on a pod and returns the job's id. Repeating the call is safe: a second rebuild waits for the
     * first and then skips the ranges that the first has copied.
     */
    String startRebuild(PodNode pod, String source) {
        PodHttpClient.PodResponse response =
                send("POST", pod.managementApi(), "/api/v1/ops/node/rebuild?src_dc=", source);
        String id = response.text().strip();
        if (!id.matches("[\\w-]{1,64}")) {
            throw unexpectedResponse(pod.pod(), response);
        }
        return id;
    }

    Optional<JobStatus> findJob(String pod, Endpoint endpoint, String id) {
        PodHttpClient.PodResponse response = send("GET", endpoint, "/api/v0/ops/executor/job?job_id=", id);
        if (response.status() == NOT_FOUND) {
            return Optional.empty();
        }
        try {
            JsonNode job = Json.MAPPER.readTree(response.text());
            if (!job.has("status")) {
                throw unexpectedResponse(pod, response);
            }
            return Optional.of(
                    new JobStatus(job.path("status").asText(), job.path("error").asText()));
        } catch (JsonProcessingException e) {
            throw unexpectedResponse(pod, response);
        }
    }

    private PodHttpClient.PodResponse send(String method, Endpoint endpoint, String path, String queryValue) {
        return http.send(method, endpoint, path + URLEncoder.encode(queryValue, StandardCharsets.UTF_8));
    }

    private static KubernetesException unexpectedResponse(String pod, PodHttpClient.PodResponse response) {
        return new KubernetesException(
                "The Management API of " + pod + " answered " + response.status() + " and named no job", false);
    }
}
