package io.convoy.kubernetes.aftercare;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepHandler;
import io.convoy.execution.run.StepMemory;
import io.convoy.inventory.model.Endpoint;
import io.convoy.kubernetes.client.KubernetesClusters;
import io.convoy.kubernetes.client.KubernetesTrouble;
import io.convoy.kubernetes.client.PatientLook;
import io.convoy.kubernetes.client.PodHttp;
import io.convoy.kubernetes.client.Sides;
import io.convoy.kubernetes.model.K8ssandraDatacenter;
import io.convoy.plan.model.KubernetesStep.ScrapeMetrics;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Scrapes the metrics of one new pod per poll. A pod that does not respond is reported but does not stop the run,
 * because a NetworkPolicy may admit Prometheus and not Convoy.
 */
@Singleton
final class ScrapeMetricsHandler implements StepHandler<ScrapeMetrics, ScrapeMetricsHandler.Scraped> {

    private static final String NONE = "showed Convoy NO metrics; check its target in Prometheus. ";

    private final KubernetesClusters clusters;

    ScrapeMetricsHandler(KubernetesClusters clusters) {
        this.clusters = clusters;
    }

    @Override
    public Class<ScrapeMetrics> stepType() {
        return ScrapeMetrics.class;
    }

    @Override
    public Class<Scraped> memoryType() {
        return Scraped.class;
    }

    @Override
    public Outcome advance(ScrapeMetrics step, StepContext context, StepMemory<Scraped> memory) {
        return PatientLook.patiently(() -> {
            Map<String, String> said =
                    new TreeMap<>(memory.get().map(Scraped::byPod).orElse(Map.of()));
            Map<String, Endpoint> pods =
                    pods(Sides.of(context.cluster(), clusters).fresh());
            pods.entrySet().stream()
                    .filter(pod -> !said.containsKey(pod.getKey()))
                    .findFirst()
                    .ifPresent(pod -> said.put(pod.getKey(), pod.getKey() + " " + scrape(pod.getValue())));
            memory.set(new Scraped(said));
            return said.keySet().containsAll(pods.keySet())
                    ? new Outcome.Done(List.copyOf(said.values()))
                    : Outcome.waiting(said.size() + " of " + pods.size() + " pods were asked", Duration.ZERO);
        });
    }

    private static Map<String, Endpoint> pods(Sides.Side side) {
        Map<String, Endpoint> pods = new TreeMap<>();
        for (K8ssandraDatacenter datacenter : side.existing().datacenters()) {
            datacenter.metricsPort().ifPresent(port -> side.pods(datacenter)
                    .forEach(pod -> pods.put(pod.pod(), new Endpoint(pod.address(), Integer.parseInt(port)))));
        }
        return pods;
    }

    private static String scrape(Endpoint pod) {
        try {
            PodHttp.Answer answer = PodHttp.PLAIN.send("GET", pod, "/metrics");
            return answer.text().contains("# TYPE ")
                    ? "shows metrics at " + pod
                    : NONE + pod + " answered " + answer.status() + " without any";
        } catch (KubernetesTrouble e) {
            return NONE + e.getMessage();
        }
    }

    /**
     * The step memory.
     *
     * @param byPod a line of evidence for each pod that has been scraped
     */
    record Scraped(Map<String, String> byPod) {}
}
