package io.convoy.cli.demo;

import io.convoy.api.runs.RunDetail;
import io.convoy.cli.client.ConvoyClient;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** The client workloads of all clusters in a demo. */
final class DemoCrowd implements AutoCloseable {

    private final Map<DemoCluster, DemoUsers> users = new LinkedHashMap<>();

    private DemoCrowd() {}

    static DemoCrowd start(List<DemoCluster> clusters, ConvoyClient convoy) {
        DemoCrowd crowd = new DemoCrowd();
        clusters.forEach(cluster -> crowd.users.put(cluster, cluster.use(convoy)));
        return crowd;
    }

    Map<String, DemoRun> runs(ConvoyClient convoy, boolean rollBack) {
        Map<String, DemoRun> runs = new LinkedHashMap<>();
        users.forEach((cluster, user) -> runs.put(cluster.name(), new DemoRun(convoy, cluster.name(), user, rollBack)));
        return runs;
    }

    void phase(String name) {
        users.values().forEach(user -> user.phase(name));
    }

    /** Verifies each cluster's data and returns one report for each. */
    List<DemoReport> reports(Map<String, RunDetail> runs, boolean rolledBack) {
        // The independent checks run in parallel, because each starts tools in separate processes and takes seconds.
        Map<DemoCluster, CompletableFuture<List<String>>> objections = new HashMap<>();
        users.keySet()
                .forEach(cluster -> objections.put(
                        cluster, CompletableFuture.supplyAsync(() -> cluster.independentLook(rolledBack))));
        return users.entrySet().stream()
                .map(entry -> new DemoReport(
                        Objects.requireNonNull(runs.get(entry.getKey().name())),
                        entry.getValue().verdict(rolledBack),
                        rolledBack ? "ROLLED_BACK" : "SUCCEEDED",
                        Objects.requireNonNull(objections.get(entry.getKey())).join()))
                .toList();
    }

    @Override
    public void close() {
        users.values().forEach(DemoUsers::close);
    }
}
