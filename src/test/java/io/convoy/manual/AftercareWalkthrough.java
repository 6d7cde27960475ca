package io.convoy.manual;

import static io.convoy.manual.ShopClients.SHOP_SCRIPT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.engine.cassandra.access.JumpCommand;
import io.convoy.engine.cassandra.repair.NodeTables;
import io.convoy.program.monitoring.PrometheusForTests;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import org.assertj.core.api.SoftAssertions;

/** Follows {@code docs/guides/program.md} before the move of {@code orders}, and {@code docs/guides/aftercare.md} after it. */
final class AftercareWalkthrough implements AutoCloseable {

    private static final String AFTERCARE = "/clusters/orders/aftercare";
    private static final Pattern SHOP_COMMANDS = Pattern.compile("shop: every range .* in (\\d+) commands");

    private final OperatorShell shell;
    private final RunObserver run;
    private final SoftAssertions softly;
    private final PrometheusForTests prometheus;

    /** Starts the monitoring of the old nodes, and exports the settings that the server needs from its first start. */
    AftercareWalkthrough(
            OperatorShell shell, RunObserver run, SoftAssertions softly, String datacenter, List<String> nodes)
            throws Exception {
        this.shell = shell;
        this.run = run;
        this.softly = softly;
        prometheus = new PrometheusForTests(shell.root().resolve("prometheus"));
        prometheus
                .settings()
                .forEach((key, value) -> shell.run(
                        "export " + key.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_") + "='" + value + "'"));
        // Small batches give so small a cluster several, and the repair does not rest for other work on this machine.
        shell.run("export CONVOY_AFTERCARE_REPAIR_BATCH_SIZE=64K CONVOY_AFTERCARE_REPAIR_REST=0s");
        monitor(datacenter, nodes);
    }

    private void monitor(String datacenter, List<String> nodes) throws IOException, InterruptedException {
        Files.writeString(
                prometheus.dashboards().resolve("orders.json"),
                "{\"title\": \"Orders\", \"panels\": [{\"title\": \"Reads\", \"targets\": [{\"expr\": \"cassandra_reads_total{dc='%s'}\"}]}]}"
                        .formatted(datacenter));
        prometheus
                .scrape(datacenter, nodes.toArray(String[]::new))
                .setRules("[{alert: NoReads, expr: 'cassandra_reads_total{dc=\"%s\"} == 0'}]".formatted(datacenter))
                .apply();
    }

    /** Starts the wave while a control is open, and meets the control once it has withheld the cluster. */
    void startWaveAgainstAnOpenControl(Walkthrough page) throws IOException {
        page.runUpTo("convoy wave start");
        shell.saveFile("controls.csv", "id,title,owner,required by\nCC6.1,Disks are encrypted,security,wave:pilot\n");
        shell.run("convoy controls controls.csv");
        page.runThrough("convoy wave start");
        await().atMost(Duration.ofMinutes(1))
                .until(
                        () -> run.getJson("/clusters/orders/explain")
                                .path("reason")
                                .asText(),
                        reason -> reason.contains("control CC6.1 is open"));
        softly.assertThat(run.getJson("/runs").path("items").size()).isZero();
        shell.run("convoy controls --set CC6.1=met --evidence 'key policy reviewed'");
    }

    /** Does the repair, the backup check and the monitoring check. */
    void passChecks(List<String> oldNodes, String datacenter, List<String> nodes, List<String> ids) throws Exception {
        Walkthrough backups = shell.followPage("docs/guides/aftercare.md", "Backups");
        backups.runUpTo("convoy aftercare");
        shell.run("""
                cp "$TEST_SCRIPTS/cassandra/backup-site" backups/site.sh
                export BACKUP_SCRATCH_ADDRESS=127.72.3.1
                CONVOY_AFTERCARE_BACKUPS_CASSANDRA_ENVIRONMENT+=,BACKUP_SCRATCH_ADDRESS,TEST_ROOT,TEST_PIDS,TEST_SCRIPTS,XDG_CACHE_HOME
                """);
        softly.assertThat(awaitItem("monitoring", item -> hasState(item, "FAILED"))
                        .path("evidence")
                        .toString())
                .contains("still has a target for the old node", "no target for the new node");
        softly.assertThat(run.getJson("/today").toString()).contains("REPAIR_AFTERCARE");
        prometheus.remove(oldNodes.toArray(String[]::new));
        monitor(datacenter, nodes);

        NodeTables second = openTables(nodes.get(1));
        List<String> planted = ids.stream().filter(id -> id.startsWith("old-")).toList();
        shell.run(SHOP_SCRIPT + "archive " + nodes.get(0) + " " + datacenter);
        openTables(nodes.get(0)).copyRows("shop", "orders", "archive");
        softly.assertThat(second.findStoredKeys("shop", "archive", planted)).isEmpty();
        repairThroughACrash(nodes);
        softly.assertThat(second.findStoredKeys("shop", "archive", planted)).isEqualTo(planted);

        softly.assertThat(backups.runThrough("convoy aftercare"))
                .contains("backup: DONE", "%d of %<d rows in 2 tables have equal digests".formatted(2 * ids.size()));
        softly.assertThat(awaitItem("monitoring", item -> hasState(item, "DONE"))
                        .path("evidence")
                        .toString())
                .contains("scrapes 3 of 3 new nodes", "Compared 1 alert rule");
    }

    private static NodeTables openTables(String node) {
        return new NodeTables(
                node,
                "ops:jmx-secret",
                JumpCommand.parse("ssh", "ssh -W 127.0.0.1:{port} {address}").createTunnel("orders", node));
    }

    private void repairThroughACrash(List<String> nodes) throws IOException {
        long commandsOfTheMove = countRepairCommands(nodes);
        ProcessHandle server = ProcessHandle.of(Long.parseLong(
                        Files.readString(shell.pidDirectory().resolve("convoy")).strip()))
                .orElseThrow();
        // Another thread kills the server, because the command line may take longer to exit than the repair takes.
        CompletableFuture<JsonNode> beforeCrash = CompletableFuture.supplyAsync(() -> {
            JsonNode item = awaitItem(
                    "repair",
                    repair -> repair.path("detail").asText().matches("Keyspace shop: batch [3-9] .*")
                            || hasState(repair, "DONE")
                            || hasState(repair, "FAILED"));
            server.destroyForcibly();
            return item;
        });
        shell.followPage("docs/guides/aftercare.md", "Repair").runToEnd();
        softly.assertThat(beforeCrash.join().path("state").asText()).isEqualTo("RUNNING");
        softly.assertThat(beforeCrash.join().hasNonNull("expectedEnd")).isTrue();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> server.info().command().isEmpty());
        shell.run(shell.localize("""
                convoy up >> convoy.log 2>&1 &
                curl --silent --fail --retry 120 --retry-delay 1 --retry-all-errors http://127.0.0.1:8080/q/health/ready
                """));

        Matcher commands = SHOP_COMMANDS.matcher(shell.run("convoy repair orders --wait"));
        assertThat(commands.find()).isTrue();
        softly.assertThat(countRepairCommands(nodes) - commandsOfTheMove)
                .as("repair commands for shop, of which the crash repeats at most one")
                .isBetween(Long.parseLong(commands.group(1)), Long.parseLong(commands.group(1)) + 1);
    }

    private long countRepairCommands(List<String> nodes) throws IOException {
        long count = 0;
        for (String node : nodes) {
            count += Files.readAllLines(shell.root().resolve("hosts/" + node + "/system.log")).stream()
                    .filter(line ->
                            line.contains("Starting repair command") && line.contains("repairing keyspace shop "))
                    .count();
        }
        return count;
    }

    void settleTheRestAndReport(String nodeAndDatacenter) throws IOException {
        softly.assertThat(awaitItem("seeds", item -> hasState(item, "OPEN") || hasState(item, "DONE"))
                        .path("detail")
                        .asText())
                .contains("Every seed is in the ring");
        softly.assertThat(awaitItem("superuser", item -> hasState(item, "OPEN"))
                        .path("detail")
                        .asText())
                .contains("still exists");
        shell.run(SHOP_SCRIPT + "dismiss " + nodeAndDatacenter);
        post("superuser/start", "{}");
        softly.assertThat(awaitItem("superuser", item -> !hasState(item, "RUNNING"))
                        .path("detail")
                        .asText())
                .contains("is dropped");
        for (JsonNode item : run.getJson(AFTERCARE).path("items")) {
            if (!item.hasNonNull("decidedBy")) {
                post(item.path("id").asText() + "/confirm", "{\"evidence\": \"ticket OPS-1\"}");
            }
        }
        softly.assertThat(run.getJson(AFTERCARE).path("closed").asBoolean()).isTrue();
        softly.assertThat(run.getJson("/today").toString()).doesNotContain("AFTERCARE");
        softly.assertThat(shell.run("convoy report"))
                .contains("1 of 1 cluster has moved", "1 of 1 moved cluster is closed");
    }

    private void post(String path, String body) {
        shell.run("curl --silent --fail-with-body -H 'Content-Type: application/json' -d '" + body
                + "' $CONVOY_URL/api/v1" + AFTERCARE + "/" + path);
    }

    private JsonNode awaitItem(String id, Predicate<JsonNode> condition) {
        return await("the aftercare item " + id)
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(100))
                .until(
                        () -> StreamSupport.stream(
                                        run.getJson(AFTERCARE).path("items").spliterator(), false)
                                .filter(item -> item.path("id").asText().equals(id))
                                .findFirst()
                                .orElseThrow(),
                        condition);
    }

    private static boolean hasState(JsonNode item, String state) {
        return item.path("state").asText().equals(state);
    }

    @Override
    public void close() {
        prometheus.close();
    }
}
