package io.convoy.web.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.demo.ConvoyJvm;
import io.convoy.program.scheduling.lifecycle.MigrationState;
import io.convoy.web.api.inventory.ClusterSummary;
import io.convoy.web.api.runs.RunSummary;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A sandbox with the sample fleet of 212 clusters, some weeks into its program, on a clock at its normal speed. */
final class ScreenshotFleet implements AutoCloseable {

    private static final Path JAR = Path.of("target", "quarkus-app", "quarkus-run.jar");
    private static final Path LOG = Path.of("target", "console-sandbox.log");

    private static final Set<String> COPY_PHASES = Set.of("rebuild", "partitions");

    private final Process process;
    private final ConvoyClient client;

    ScreenshotFleet() throws IOException {
        int port;
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = socket.getLocalPort();
        }
        client = new ConvoyClient(URI.create("http://127.0.0.1:" + port), Optional.empty());
        ProcessBuilder command = ConvoyJvm.createCommand(JAR);
        command.command().addAll(List.of("sandbox", "--speed=1", "--port=" + port));
        process = command.redirectErrorStream(true).redirectOutput(LOG.toFile()).start();
    }

    URI awaitConsole() {
        await().atMost(Duration.ofMinutes(5))
                .failFast(() ->
                        assertThat(process.isAlive()).as(Files.readString(LOG)).isTrue())
                .until(() -> Files.readString(LOG).contains("The sandbox is ready"));
        return client.resolveUrl("/");
    }

    /** Returns the path of each page, keyed by the name of its screenshot. */
    Map<String, String> pages() {
        RunSummary asking = awaitRun(MigrationState.WAITING_FOR_PERSON);
        RunSummary moving = awaitRun(MigrationState.MOVING);
        RunSummary moved = awaitRun(MigrationState.MOVED);
        String inReview = client.getItems("/clusters?planState=IN_REVIEW", ClusterSummary.class)
                .get(0)
                .name();
        Map<String, String> pages = new LinkedHashMap<>();
        pages.put("now", "/ui");
        pages.put("fleet", "/ui/clusters");
        pages.put("cluster", "/ui/clusters/" + moving.cluster());
        pages.put("rules", "/ui/rules");
        pages.put("applications", "/ui/applications");
        pages.put("assessment", "/ui/assessment");
        pages.put("target", "/ui/clusters/" + inReview + "/target");
        pages.put("runs", "/ui/runs");
        pages.put("run", "/ui/runs/" + moving.id());
        pages.put("gate", "/ui/runs/" + asking.id());
        pages.put("program", "/ui/program");
        pages.put("wave", "/ui/waves/" + moving.wave());
        pages.put("costs", "/ui/program/change/costs");
        pages.put("replay", "/ui/runs/" + moved.id() + "/replay?event=5");
        pages.put("clients", "/ui/clusters/" + moving.cluster() + "/clients");
        pages.put("find", "/ui/find?q=pay");
        pages.put("change", "/ui/program/change?change=limits.clusters=6");
        pages.put("my-clusters", "/ui/my-clusters");
        pages.put("notifications", "/ui/notifications");
        pages.put("calendar", "/ui/calendar");
        pages.put("plans", "/ui/plans");
        pages.put("plan", "/ui/clusters/" + inReview + "/plans/latest");
        pages.put("evidence", "/ui/clusters/" + moved.cluster() + "/evidence");
        pages.put("report", "/ui/report");
        pages.put("aftercare", "/ui/aftercare");
        pages.put("audit", "/ui/audit");
        pages.put("settings", "/ui/settings");
        return pages;
    }

    /** Waits for a run in the state. The sandbox is ready before its runs have been polled and have asked their questions. */
    private RunSummary awaitRun(MigrationState state) {
        return await("a run that is " + state)
                .atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> findRun(state), Optional::isPresent)
                .orElseThrow();
    }

    /** Finds a run in the state, preferably one that copies data. */
    private Optional<RunSummary> findRun(MigrationState state) {
        return client.getItems("/runs", RunSummary.class).stream()
                .filter(run -> run.migrationState() == state)
                .max(Comparator.comparing(run -> run.position()
                        .filter(position -> COPY_PHASES.contains(position.phase()))
                        .isPresent()));
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
