package io.convoy.engine.k8ssandra.simulation;

import io.convoy.common.base.Json;
import io.convoy.engine.k8ssandra.client.KubernetesException;
import io.convoy.engine.k8ssandra.client.PodHttpClient;
import io.convoy.engine.k8ssandra.client.PodHttpClient.PodResponse;
import io.convoy.inventory.model.Endpoint;
import io.convoy.simulation.ConvoyLink;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The HTTP endpoints of the new pods. {@code OnVirtualTime} redirects {@link PodHttpClient#send} to this class. */
public final class SimulatedManagementApi {
    private static Optional<Site> served = Optional.empty();

    private SimulatedManagementApi() {}

    static void serve(Site site) {
        served = Optional.of(site);
    }

    public static PodResponse send(PodHttpClient client, String method, Endpoint endpoint, String path) {
        Site site = served.orElseThrow();
        ConvoyLink link = site.ring.beans().get(ConvoyLink.class);
        Supplier<KubernetesException> timeout = () -> new KubernetesException(endpoint + " does not answer", false);
        StatefulPod pod = site.listPods()
                .filter(candidate ->
                        link.isOpen() && candidate.isReady() && candidate.address.equals(Optional.of(endpoint.host())))
                .findFirst()
                .orElseThrow(timeout);
        String argument = path.substring(path.indexOf('=') + 1);
        return switch (method + " " + path.replaceFirst("=.*", "")) {
            case "GET /metrics" -> new PodResponse(200, "# TYPE up gauge");
            case "GET /api/v0/ops/executor/job?job_id" ->
                Optional.ofNullable(pod.jobs.get(argument))
                        .map(job -> new PodResponse(200, Json.write(describeJob(job))))
                        .orElse(new PodResponse(404, ""));
            case "POST /api/v1/ops/node/rebuild?src_dc" -> {
                String id = pod.startRebuild(argument);
                if (!link.acknowledge("rebuilds " + pod.name)) {
                    throw timeout.get();
                }
                yield new PodResponse(202, id);
            }
            default -> throw new AssertionError("The simulation has no endpoint " + path);
        };
    }

    private static Map<String, String> describeJob(CompletableFuture<Optional<String>> job) {
        return job.isDone()
                ? job.join()
                        .map(error -> Map.of("status", "ERROR", "error", error))
                        .orElse(Map.of("status", "COMPLETED"))
                : Map.of("status", "WAITING");
    }
}
