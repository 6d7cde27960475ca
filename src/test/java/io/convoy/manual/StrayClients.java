package io.convoy.manual;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;

/**
 * Runs clients that use the wrong datacenter during {@link FirstCassandraMoveIT}, and asserts what the operator sees of
 * them.
 */
final class StrayClients {

    private final OperatorShell shell;
    private final RunObserver runObserver;
    private final SoftAssertions softly;
    private final Path readerPid;
    private final Path readerLog;

    StrayClients(OperatorShell shell, RunObserver runObserver, SoftAssertions softly) {
        this.shell = shell;
        this.runObserver = runObserver;
        this.softly = softly;
        this.readerPid = shell.pidDirectory().resolve("gocql-default");
        this.readerLog = shell.root().resolve("gocql-default.log");
    }

    /**
     * Starts a reader with gocql's default policy. Call this before the server starts, because it shortens the server's
     * wait for reconnecting clients from 70 seconds; this reader retries a node after one second.
     */
    void startReaderWithDefaultPolicy(String contactPoint) {
        shell.run("export CONVOY_CASSANDRA_CLIENTS_RECONNECT_WAIT=25s");
        shell.run("\"$TEST_ROOT/gocql\" default %s none /dev/null > '%s' 2>&1 & echo $! > '%s'"
                .formatted(contactPoint, readerLog, readerPid));
    }

    void assertReaderStopsTheRunBeforeItMissesARow() throws IOException {
        String step = runObserver.awaitStep("-check-empty-europe-west3");
        softly.assertThat(runObserver.awaitExplanation("client:shop/gocql")).contains("HostFilter");
        softly.assertThat(shell.run("convoy today")).containsIgnoringWhitespaces("which has no data yet");
        softly.assertThat(runObserver.awaitStep("-check-empty-europe-west3")).isEqualTo(step);
        ShopClients.stop(readerPid, readerLog);
        softly.assertThat(readerLog).content().doesNotContain("MISSING");
        softly.assertThat(shell.run("cat changeplans/orders/orders.md"))
                .contains("client shop/gocql", "client shop/python");
    }

    /** Runs a short job against a new node. It ends in time, because the rebuild and the sample take far longer. */
    void runJobDuringTheRebuild(String newNode) {
        runObserver.awaitBegun("-freeze-schema");
        runJob(newNode);
    }

    void assertEvidenceHasTheReaderAndTheJob() throws IOException {
        softly.assertThat(findRows("Clients of europe-west3 before it was verified"))
                .contains("client shop/gocql", "sent more than heartbeats", "[\"shop.carts\",\"\",\"1 request\"]");
    }

    /**
     * Asserts that a job on an old node blocks the point of no return. The gate is polled only once a minute, so the
     * run is paused and resumed to trigger the next poll.
     */
    void assertLateJobStopsThePointOfNoReturn(String oldNode) throws IOException {
        softly.assertThat(findRows("Clients of us-east during"))
                .as("gocql's idle pool")
                .contains("client shop/gocql");
        shell.run("convoy pause orders");
        runObserver.awaitState("PAUSED");
        runJob(oldNode);
        shell.run("convoy resume orders");
        runObserver.awaitState("WAITING");

        String explanation = runObserver.awaitExplanation("shop.carts (1)");
        Matcher name = Pattern.compile("client:requests@us-east/[^Z]+Z").matcher(explanation);
        if (!name.find()) {
            throw new AssertionError("No name to waive in: " + explanation);
        }
        shell.run("convoy waive orders " + name.group() + " --reason 'the job has moved'");
        runObserver.awaitExplanation("point of no return");
    }

    private void runJob(String node) {
        shell.run(ShopClients.SHOP_SCRIPT + "job " + node + " unused");
    }

    private String findRows(String title) throws IOException {
        return runObserver.readEvidence().findParents("columns").stream()
                .filter(measurement -> measurement.path("title").asText().startsWith(title))
                .map(measurement -> measurement.path("rows").toString())
                .collect(Collectors.joining());
    }
}
