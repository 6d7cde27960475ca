package io.convoy.kubernetes.rebuild;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.convoy.inventory.model.Endpoint;
import io.convoy.kubernetes.client.KubernetesTrouble;
import io.convoy.kubernetes.client.PodHttp;
import io.convoy.kubernetes.client.Sides;
import io.convoy.kubernetes.model.CassandraDatacenter.PodNode;
import io.convoy.kubernetes.model.K8ssandraDatacenter;
import io.convoy.kubernetes.model.ResourceKind;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Starts and polls asynchronous jobs through the Management API of Cassandra pods. A pod loses its jobs when it
 * restarts.
 */
record ManagementJobs(PodHttp http) {

    private static final int PORT = 8080;
    private static final int NOT_FOUND = 404;
    private static final JsonMapper JSON = new JsonMapper();

    /**
     * The state of one job.
     *
     * @param status {@code WAITING} while the job is queued or running, then {@code COMPLETED} or {@code ERROR}
     */
    record Job(String status, String error) {}

    /** Creates a client that presents the same certificate as the datacenter's operator, if one is configured. */
    static ManagementJobs of(Sides.Side side, K8ssandraDatacenter datacenter) {
        return new ManagementJobs(datacenter
                .text("managementApiAuth", "manual", "clientSecretName")
                .map(name -> side.find(ResourceKind.SECRET, name)
                        .orElseThrow(() -> new KubernetesTrouble("The new side has no secret " + name, true)))
                .map(PodHttp::mutualTls)
                .orElse(PodHttp.PLAIN));
    }

    /**
     * Starts a rebuild on a pod and returns the job's id. A second rebuild waits for the first and then skips the
     * ranges that the first has copied.
     */
    String rebuild(PodNode pod, String source) {
        PodHttp.Answer answer = send("POST", pod, "/api/v1/ops/node/rebuild?src_dc=", source);
        String id = answer.text().strip();
        if (!id.matches("[\\w-]{1,64}")) {
            throw unexpected(pod, answer);
        }
        return id;
    }

    Optional<Job> find(PodNode pod, String id) {
        PodHttp.Answer answer = send("GET", pod, "/api/v0/ops/executor/job?job_id=", id);
        if (answer.status() == NOT_FOUND) {
            return Optional.empty();
        }
        try {
            JsonNode job = JSON.readTree(answer.text());
            if (!job.has("status")) {
                throw unexpected(pod, answer);
            }
            return Optional.of(
                    new Job(job.path("status").asText(), job.path("error").asText()));
        } catch (JsonProcessingException e) {
            throw unexpected(pod, answer);
        }
    }

    private PodHttp.Answer send(String method, PodNode pod, String path, String value) {
        return http.send(
                method, new Endpoint(pod.address(), PORT), path + URLEncoder.encode(value, StandardCharsets.UTF_8));
    }

    private static KubernetesTrouble unexpected(PodNode pod, PodHttp.Answer answer) {
        return new KubernetesTrouble(
                "The Management API of " + pod.pod() + " answered " + answer.status() + " and named no job", false);
    }
}
