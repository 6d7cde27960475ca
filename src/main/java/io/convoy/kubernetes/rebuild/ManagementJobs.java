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

/** Long work that pods do for whoever asks their Management API. A pod forgets its jobs when it restarts. */
record ManagementJobs(PodHttp http) {

    private static final int PORT = 8080;
    private static final int NOT_FOUND = 404;
    private static final JsonMapper JSON = new JsonMapper();

    /** @param status {@code WAITING}, also while it is worked on; then {@code COMPLETED} or {@code ERROR} */
    record Job(String status, String error) {}

    /** With the certificate that the datacenter's operator shows, where it has one. */
    static ManagementJobs of(Sides.Side side, K8ssandraDatacenter datacenter) {
        return new ManagementJobs(datacenter
                .text("managementApiAuth", "manual", "clientSecretName")
                .map(name -> side.find(ResourceKind.SECRET, name)
                        .orElseThrow(() -> new KubernetesTrouble("The new side has no secret " + name, true)))
                .map(PodHttp::mutualTls)
                .orElse(PodHttp.PLAIN));
    }

    /** Answers with the id of the job. A second one waits for the first, and then skips what that has copied. */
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
