package io.convoy.cli.demo;

import io.convoy.cli.client.ConvoyClient;
import io.convoy.web.api.runs.RunDetail;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** The client workloads of all clusters in a demo. */
final class DemoWorkloads implements AutoCloseable {

    private final Map<DemoCluster, DemoWorkload> workloadsByCluster = new LinkedHashMap<>();

    private DemoWorkloads() {}

    static DemoWorkloads start(List<DemoCluster> clusters, ConvoyClient client) {
        DemoWorkloads workloads = new DemoWorkloads();
        clusters.forEach(cluster -> workloads.workloadsByCluster.put(cluster, cluster.startWorkload(client)));
        return workloads;
    }

    Map<String, DemoRunDriver> createRunDrivers(ConvoyClient client, boolean rollBack) {
        Map<String, DemoRunDriver> drivers = new LinkedHashMap<>();
        workloadsByCluster.forEach((cluster, workload) ->
                drivers.put(cluster.name(), new DemoRunDriver(client, cluster.name(), workload, rollBack)));
        return drivers;
    }

    void startPhase(String name) {
        workloadsByCluster.values().forEach(workload -> workload.startPhase(name));
    }

    /** Verifies each cluster's data and returns one report per cluster. */
    List<DemoReport> collectReports(Map<String, RunDetail> runs, boolean rolledBack) {
        List<CompletableFuture<DemoReport>> reports = new ArrayList<>();
        // The checks run in parallel, because each takes seconds.
        workloadsByCluster.forEach((cluster, workload) ->
                reports.add(CompletableFuture.supplyAsync(() -> workload.verifyAndReport(rolledBack))
                        .thenCombine(
                                CompletableFuture.supplyAsync(() -> cluster.verifyIndependently(rolledBack)),
                                (result, problems) -> new DemoReport(
                                        Objects.requireNonNull(runs.get(cluster.name())),
                                        result,
                                        rolledBack ? "ROLLED_BACK" : "SUCCEEDED",
                                        problems))));
        return reports.stream().map(CompletableFuture::join).toList();
    }

    @Override
    public void close() {
        workloadsByCluster.values().forEach(DemoWorkload::close);
    }
}
