package io.convoy.cli.demo;

import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.output.RunView;
import io.convoy.web.api.runs.RunDetail;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Creates and starts the demo's program (its migration schedule). A pilot wave holds the real clusters, whose nodes run
 * as local processes. A parallel wave holds the simulated clusters, which have no servers.
 */
final class DemoProgram {

    private final ConvoyClient client;
    private final Collection<String> realClusters;
    private final Collection<String> simulatedClusters;
    private int concurrency;

    /**
     * Creates the demo's migration schedule without sending it to the server.
     *
     * @param realClusters the clusters whose nodes run as local processes
     * @param simulatedClusters the clusters that have no servers
     * @param concurrency how many of {@code realClusters} may be migrated at the same time
     */
    DemoProgram(
            ConvoyClient client,
            Collection<String> realClusters,
            Collection<String> simulatedClusters,
            int concurrency) {
        this.client = client;
        this.realClusters = realClusters;
        this.simulatedClusters = simulatedClusters;
        this.concurrency = concurrency;
    }

    void start() {
        saveProgram().forEach(wave -> client.post("/waves/" + wave.get("name") + "/start", Map.of()));
    }

    /**
     * Raises the concurrency limit to two once the first cluster with real servers has copied its data, so that a
     * second one can start. From then on the first run mostly waits, so the two do not compete for the CPU.
     *
     * @return whether this call raised the limit
     */
    boolean raiseLimitAfterCopy(Collection<RunDetail> runs) {
        if (concurrency > 1
                || runs.size() == realClusters.size()
                || runs.stream().noneMatch(DemoProgram::isAfterCopy)) {
            return false;
        }
        concurrency = 2;
        saveProgram();
        return true;
    }

    private static boolean isAfterCopy(RunDetail run) {
        return RunView.findCurrentStep(run)
                .filter(step -> List.of("verification", "cutover").contains(step.phase()))
                .isPresent();
    }

    /**
     * Sends the migration program to the server, and returns its waves (groups of clusters that migrate together). In
     * the demo's inventory, the clusters with real servers are in the tier {@code gold}, and the simulated clusters
     * belong to the team {@code neighbours}. The overall limit allows two simulated clusters in addition to those with
     * real servers.
     */
    private List<Map<String, Object>> saveProgram() {
        List<Map<String, Object>> waves = new ArrayList<>(List.of(Map.of("name", "pilot", "clusters", realClusters)));
        if (!simulatedClusters.isEmpty()) {
            waves.add(Map.of("name", "neighbours", "select", "team=neighbours", "order", "LONGEST_FIRST"));
        }
        client.put(
                "/program",
                Map.of(
                        "limits",
                        Map.of(
                                "clusters",
                                concurrency + 2,
                                "rules",
                                List.of(
                                        Map.of("by", "tier", "only", "gold", "clusters", concurrency),
                                        Map.of("by", "team", "clusters", 2))),
                        "waves",
                        waves));
        return waves;
    }
}
