package io.convoy.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.Sleeper;
import io.convoy.cli.output.Launcher;
import io.convoy.common.base.DurationText;
import io.convoy.lab.nodes.Lab;
import io.convoy.lab.software.LabHome;
import io.convoy.web.api.runs.RunDetail;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Runs the demo: it starts real clusters and a Convoy server, migrates the clusters under client load, and verifies
 * that nothing was lost.
 *
 * <p>The {@code Lab} runs the Cassandra and Kafka servers as local processes, and the {@code Narrator} prints the
 * progress. The <em>program</em> is the migration schedule.
 */
public final class Demo {

    private static final Duration BASELINE_PERIOD = Duration.ofSeconds(5);
    /** The range that the README states. */
    public static final String EXPECTED_TIME = "3 to 5 minutes";

    /** For this long the clients prove that they work without the retired nodes. */
    private static final Duration FINAL_PERIOD = Duration.ofSeconds(2);

    private final DemoOptions options;
    private final DemoDirectory directory;
    private final Narrator narrator;
    private final long startNanos = System.nanoTime();

    public Demo(DemoOptions options, DemoDirectory directory, Narrator narrator) {
        this.options = options;
        this.directory = directory;
        this.narrator = narrator;
    }

    public int run() throws IOException, InterruptedException {
        narrator.setIdleStatus(() -> "Removing leftovers of an earlier demo");
        directory.deleteServerData();
        try (Lab lab = Lab.open(LabHome.standard(), directory.labDirectory())) {
            lab.deleteAllNodes();
            List<DemoCluster> clusters = createClusters(lab);
            printIntroduction(clusters);
            try {
                return runWithClusters(clusters);
            } finally {
                clusters.forEach(DemoCluster::close);
            }
        }
    }

    private int runWithClusters(List<DemoCluster> clusters) throws IOException, InterruptedException {
        CompletableFuture<DemoServer> serverStart = CompletableFuture.supplyAsync(() -> startServer(clusters));
        narrator.beginActivity("Starting the clusters and Convoy, and loading data");
        List<CompletableFuture<Void>> clusterStarts = clusters.stream()
                .map(cluster -> CompletableFuture.runAsync(() -> startAndLoad(cluster)))
                .toList();
        clusterStarts.forEach(CompletableFuture::join);
        try (DemoServer server = serverStart.join()) {
            narrator.printLine("");
            narrator.printLine("Watch it in the console: " + server.url());
            narrator.printDetail("The server's log is " + directory.serverLog());
            narrator.printLine("");
            narrator.setIdleStatus(() -> "Starting the clients, and planning");
            return migrateClusters(server, clusters);
        }
    }

    private void startAndLoad(DemoCluster cluster) {
        cluster.start();
        cluster.loadData(options.dataSize());
        narrator.printLine("  " + cluster.name() + " is up and has its data");
    }

    private List<DemoCluster> createClusters(Lab lab) {
        List<DemoCluster> allClusters = List.of(
                new OrdersDemoCluster(lab),
                new PaymentsDemoCluster(lab),
                new ClicksDemoCluster(lab),
                new K8ssandraDemoCluster(lab, directory),
                new BankDemoCluster(lab, directory));
        return allClusters.stream()
                .filter(cluster -> options.includesCluster(cluster.name()))
                .toList();
    }

    private void printIntroduction(List<DemoCluster> clusters) {
        narrator.printLine("Convoy moves these clusters " + (options.concurrent() ? "at the same time" : "in turn")
                + ", while clients use them" + (options.rollback() ? ", then rolls everything back" : "") + ":");
        clusters.forEach(
                cluster -> narrator.printLine("  %-9s %s".formatted(cluster.name(), cluster.describeMigration())));
        narrator.printLine("Expect " + EXPECTED_TIME
                + " on two quiet cores, two or three times that on busy ones. Ctrl-C ends everything.");
    }

    private DemoServer startServer(List<DemoCluster> clusters) {
        Map<String, String> secrets = new HashMap<>();
        clusters.forEach(cluster -> secrets.putAll(cluster.secrets()));
        return DemoServer.start(directory, DemoDirectory.findFreePort(), secrets);
    }

    private int migrateClusters(DemoServer server, List<DemoCluster> clusters)
            throws IOException, InterruptedException {
        ConvoyClient client = server.client();
        String inventory = Files.readString(options.inventory());
        for (DemoCluster cluster : clusters) {
            inventory = cluster.completeInventory(inventory);
        }
        client.postBytes("/inventory/imports?format=yaml&dryRun=false", inventory.getBytes(UTF_8));
        narrator.printLine("Imported " + options.inventory());
        try (DemoWorkloads workloads = DemoWorkloads.start(clusters, client)) {
            long clientsStarted = System.nanoTime();
            DemoPlanner planner = new DemoPlanner(client, directory, narrator);
            Map<String, JsonNode> approvedPlans = new LinkedHashMap<>();
            for (DemoCluster cluster : clusters) {
                approvedPlans.put(cluster.name(), planner.planAndApprove(cluster.name()));
            }
            SimulatedDemoClusters simulatedClusters = SimulatedDemoClusters.planAndApprove(client);
            if (!simulatedClusters.names().isEmpty()) {
                narrator.printLine("At the same time " + String.join(", ", simulatedClusters.names())
                        + " move, simulated without servers");
            }
            // The clients must run for BASELINE_PERIOD before the migration starts, to measure their normal latency.
            // They were started before the planning, so only the rest of that period is awaited.
            Duration elapsed = Duration.ofNanos(System.nanoTime() - clientsStarted);
            Sleeper.sleep(elapsed.compareTo(BASELINE_PERIOD) < 0 ? BASELINE_PERIOD.minus(elapsed) : Duration.ZERO);
            int concurrency = options.concurrent() ? clusters.size() : 1;
            DemoProgram program = new DemoProgram(
                    client, List.copyOf(approvedPlans.keySet()), simulatedClusters.names(), concurrency);
            narrator.printLine("At a gate, a move waits for a person. Here the demo switches its clients and answers.");
            program.start();
            DemoMonitor monitor = new DemoMonitor(narrator, program, directory);
            Map<String, RunDetail> runs = monitor.followRuns(workloads.createRunDrivers(client, options.rollback()));
            boolean succeeded = DemoMonitor.describeStuckRuns(runs).isEmpty()
                    ? verifyResults(client, workloads, simulatedClusters, runs, approvedPlans)
                    : reportFailure(DemoMonitor.describeStuckRuns(runs));
            if (options.keepRunning()) {
                narrator.printLine("Left running at " + server.url() + "; Ctrl-C ends everything");
                narrator.setIdleStatus(() -> "Left running at " + server.url());
                Thread.currentThread().join();
            }
            narrator.setIdleStatus(() -> "Stopping every server");
            return succeeded ? 0 : 1;
        }
    }

    private boolean verifyResults(
            ConvoyClient client,
            DemoWorkloads workloads,
            SimulatedDemoClusters simulatedClusters,
            Map<String, RunDetail> runs,
            Map<String, JsonNode> plans)
            throws IOException {
        narrator.setIdleStatus(() -> "Waiting for the simulated clusters");
        simulatedClusters.awaitCompletion();
        workloads.startPhase("after");
        Sleeper.sleep(FINAL_PERIOD);
        narrator.beginActivity("Reading back every acknowledged write");
        DemoVerifier verifier = new DemoVerifier(client, options, directory);
        List<String> faults = new ArrayList<>();
        verifier.verify(workloads.collectReports(runs, options.rollback()), plans, narrator::printLine)
                .forEach(faults::add);
        if (!faults.isEmpty()) {
            return reportFailure(faults);
        }
        narrator.printLine("Nothing was lost and nothing failed, in " + formatElapsedTime() + ". Every number is in "
                + directory.reportFile());
        narrator.printLine(
                options.rollback()
                        ? Launcher.adapt("Next: convoy demo, which completes the move")
                        : Launcher.adapt(
                                        "Next: convoy demo --rollback, or your own clusters: convoy up, then convoy import")
                                + " YOUR-FILE");
        return true;
    }

    private boolean reportFailure(List<String> faults) {
        narrator.printLine("");
        narrator.printLine("FAILED after " + formatElapsedTime() + ":");
        faults.forEach(fault -> narrator.printLine("  " + fault));
        narrator.printLine(
                "Look at " + directory.serverLog() + Launcher.adapt("; convoy demo --keep leaves everything running."));
        return false;
    }

    private String formatElapsedTime() {
        return DurationText.format(Duration.ofNanos(System.nanoTime() - startNanos));
    }
}
