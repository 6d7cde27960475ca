package io.convoy.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.api.runs.RunDetail;
import io.convoy.base.DurationText;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.Patience;
import io.convoy.cli.output.Narrator;
import io.convoy.lab.nodes.Lab;
import io.convoy.lab.software.LabHome;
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
 */
public final class Demo {

    private static final Duration QUIET = Duration.ofSeconds(5);
    private static final Duration ON_QUIET_CORES = Duration.ofMinutes(4);

    private final DemoOrder order;
    private final DemoPlace place;
    private final Narrator narrator;
    private final long began = System.nanoTime();

    public Demo(DemoOrder order, DemoPlace place, Narrator narrator) {
        this.order = order;
        this.place = place;
        this.narrator = narrator;
    }

    public int run() throws IOException, InterruptedException {
        narrator.begin("Removing leftovers of an earlier demo");
        place.forgetServer();
        try (Lab lab = Lab.open(LabHome.standard(), place.lab())) {
            lab.clear();
            List<DemoCluster> clusters = clusters(lab);
            introduce(clusters);
            try {
                return run(clusters);
            } finally {
                clusters.forEach(DemoCluster::close);
            }
        }
    }

    private int run(List<DemoCluster> clusters) throws IOException, InterruptedException {
        CompletableFuture<DemoServer> convoy = CompletableFuture.supplyAsync(() -> convoy(clusters));
        narrator.begin("Starting the clusters and Convoy, and loading data");
        List<CompletableFuture<Void>> begun = clusters.stream()
                .map(cluster -> CompletableFuture.runAsync(() -> begin(cluster)))
                .toList();
        begun.forEach(CompletableFuture::join);
        try (DemoServer server = convoy.join()) {
            narrator.say("Follow everything in the console: " + server.url() + " (log: " + place.serverLog() + ")");
            return move(server, clusters);
        }
    }

    private void begin(DemoCluster cluster) {
        cluster.start();
        cluster.fill(order.data());
        narrator.say("  " + cluster.name() + " is up and has its data");
    }

    private List<DemoCluster> clusters(Lab lab) {
        List<DemoCluster> all = List.of(
                new DemoSource(lab),
                new DemoPayments(lab),
                new DemoClicks(lab),
                new DemoShop(lab, place),
                new DemoBank(lab, place));
        return all.stream().filter(cluster -> order.moves(cluster.name())).toList();
    }

    private void introduce(List<DemoCluster> clusters) {
        narrator.say("Convoy moves these clusters " + (order.together() ? "at the same time" : "in turn")
                + ", while clients use them" + (order.rollback() ? ", then rolls everything back" : "") + ":");
        clusters.forEach(cluster -> narrator.say("  %-9s %s".formatted(cluster.name(), cluster.story())));
        narrator.say("Expect about " + DurationText.format(ON_QUIET_CORES)
                + " on two quiet cores, two or three times that on busy ones. Ctrl-C ends everything.");
    }

    private DemoServer convoy(List<DemoCluster> clusters) {
        Map<String, String> secrets = new HashMap<>();
        clusters.forEach(cluster -> secrets.putAll(cluster.secrets()));
        return DemoServer.start(place, DemoPlace.freePort(), secrets);
    }

    private int move(DemoServer server, List<DemoCluster> clusters) throws IOException, InterruptedException {
        ConvoyClient convoy = server.client();
        String inventory = Files.readString(order.inventory());
        for (DemoCluster cluster : clusters) {
            inventory = cluster.completed(inventory);
        }
        convoy.postBytes("/inventory/imports?format=yaml&dryRun=false", inventory.getBytes(UTF_8));
        narrator.say("Imported " + order.inventory());
        try (DemoCrowd crowd = DemoCrowd.start(clusters, convoy)) {
            long clientsStarted = System.nanoTime();
            DemoPlans plans = new DemoPlans(convoy, place, narrator);
            Map<String, JsonNode> approved = new LinkedHashMap<>();
            for (DemoCluster cluster : clusters) {
                approved.put(cluster.name(), plans.approved(cluster.name()));
            }
            DemoNeighbours neighbours = DemoNeighbours.approved(convoy);
            if (!neighbours.names().isEmpty()) {
                narrator.say("At the same time " + String.join(", ", neighbours.names())
                        + " move, simulated without servers");
            }
            // The clients have been running since before the planning, so that time counts towards their baseline.
            Duration used = Duration.ofNanos(System.nanoTime() - clientsStarted);
            Patience.pause(used.compareTo(QUIET) < 0 ? QUIET.minus(used) : Duration.ZERO);
            int atOnce = order.together() ? clusters.size() : 1;
            DemoProgram program = new DemoProgram(convoy, List.copyOf(approved.keySet()), neighbours.names(), atOnce);
            program.start();
            DemoWatch watch = new DemoWatch(narrator, new DemoPause(convoy, narrator), program);
            Map<String, RunDetail> runs = watch.follow(crowd.runs(convoy, order.rollback()));
            boolean fine = DemoWatch.stuck(runs).isEmpty()
                    ? proven(convoy, crowd, neighbours, runs, approved)
                    : failed(DemoWatch.stuck(runs));
            if (order.keep()) {
                narrator.say("Left running at " + server.url() + "; Ctrl-C ends everything");
                narrator.goesOn(() -> "Left running at " + server.url());
                Thread.currentThread().join();
            }
            narrator.goesOn(() -> "Stopping every server");
            return fine ? 0 : 1;
        }
    }

    private boolean proven(
            ConvoyClient convoy,
            DemoCrowd crowd,
            DemoNeighbours neighbours,
            Map<String, RunDetail> runs,
            Map<String, JsonNode> plans)
            throws IOException {
        narrator.goesOn(() -> "Waiting for the simulated clusters");
        neighbours.await();
        crowd.phase("after");
        Patience.pause(QUIET);
        narrator.begin("Reading back every acknowledged write");
        DemoProof proof = new DemoProof(convoy, order, place);
        List<String> faults = new ArrayList<>();
        proof.of(crowd.reports(runs, order.rollback()), plans, narrator::say).forEach(faults::add);
        if (!faults.isEmpty()) {
            return failed(faults);
        }
        narrator.say("Nothing was lost and nothing failed, in " + taken() + ". Every number is in " + place.report());
        narrator.say(
                order.rollback()
                        ? "Next: ./convoy demo, which completes the move"
                        : "Next: ./convoy demo --rollback, or your own clusters: ./convoy up, then ./convoy import"
                                + " YOUR-FILE");
        return true;
    }

    private boolean failed(List<String> faults) {
        narrator.say("");
        narrator.say("FAILED after " + taken() + ":");
        faults.forEach(fault -> narrator.say("  " + fault));
        narrator.say("Look at " + place.serverLog() + "; ./convoy demo --keep leaves everything running.");
        return false;
    }

    private String taken() {
        return DurationText.format(Duration.ofNanos(System.nanoTime() - began));
    }
}
