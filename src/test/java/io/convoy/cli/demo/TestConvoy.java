package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ApiResponses;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.output.AuditVerificationFormatter;
import io.convoy.cli.output.RunView;
import io.convoy.cli.server.UnpackedPostgres;
import io.convoy.common.base.ClusterName;
import io.convoy.web.api.audit.AuditVerificationBody;
import io.convoy.web.api.runs.RunDetail;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.awaitility.core.ConditionTimeoutException;

/**
 * A Convoy server in its own process, which tests can kill and restart. It also offers the API calls of an operator.
 */
final class TestConvoy implements AutoCloseable {

    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(20);

    private final DemoDirectory demoDirectory;
    private final Map<String, String> secrets;
    private ClusterName clusterName;
    private final int port = DemoDirectory.findFreePort();
    private DemoServer server;

    TestConvoy(DemoDirectory demoDirectory, ClusterName clusterName, Map<String, String> secrets) {
        this.demoDirectory = demoDirectory;
        this.clusterName = clusterName;
        this.secrets = secrets;
        UnpackedPostgres.copyInto(demoDirectory.home());
        this.server = DemoServer.start(demoDirectory, port, secrets);
    }

    /** Directs the operator's calls to another inventory entry. */
    void selectCluster(ClusterName name) {
        clusterName = name;
    }

    ConvoyClient client() {
        return server.client();
    }

    Duration readCpuTime() {
        return ProcessHandle.of(server.pid())
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow();
    }

    URI url() {
        return server.url();
    }

    /** Kills the process without a chance to shut down. Its PostgreSQL keeps running. */
    void kill() {
        ProcessHandle process = ProcessHandle.of(server.pid()).orElseThrow();
        process.destroyForcibly();
        process.onExit().join();
        server.close();
    }

    void restart() {
        server = DemoServer.start(demoDirectory, port, secrets);
    }

    void importInventory(Path file) throws IOException {
        importInventory(Files.readAllBytes(file));
    }

    void importInventory(byte[] yaml) {
        client().postBytes("/inventory/imports?format=yaml&dryRun=false", yaml);
    }

    JsonNode createPlan() {
        client().post(clusterPath("/plans"), Map.of());
        return client().get(clusterPath("/plans/latest"));
    }

    void approvePlan(JsonNode plan) {
        client().put(
                        clusterPath("/plans/latest/approval"),
                        Map.of("digest", plan.path("digest").asText(), "comment", "reviewed"));
    }

    void startWave(String name) {
        startWave(name, List.of(clusterName.value()));
    }

    /** Starts a wave whose clusters all move at the same time. */
    void startWave(String name, List<String> clusters) {
        client().put(
                        "/program",
                        Map.of(
                                "limits", Map.of("clusters", clusters.size()),
                                "waves", List.of(Map.of("name", name, "clusters", clusters))));
        client().post("/waves/" + name + "/start", Map.of());
    }

    String readExplanation() {
        return client().get(clusterPath("/explain")).path("reason").asText();
    }

    /** Waits until the cluster has the given number of runs, and returns the id of the latest. */
    String awaitRunId(int number) {
        return await().atMost(STEP_TIMEOUT)
                .until(() -> client().get("/runs?cluster=" + clusterName).path("items"), runs -> runs.size() >= number)
                .get(0)
                .path("id")
                .asText();
    }

    /** Waits until the current step is of the given kind and meets the condition, and returns the run. */
    JsonNode awaitStep(String runId, String kind, Predicate<JsonNode> condition) {
        return awaitRun(runId, runJson -> findCurrentStep(runJson)
                .filter(step -> isStepOfKind(kind, step))
                .filter(condition)
                .isPresent());
    }

    /**
     * Waits until a step of the given kind or name has begun. A short step may already have ended when it is first
     * seen.
     */
    void awaitBegun(String runId, String kind) {
        awaitRun(runId, runJson -> streamItems(runJson.path("steps"))
                .anyMatch(step ->
                        (isStepOfKind(kind, step) || step.path("id").asText().endsWith("-" + kind))
                                && !step.path("status").asText().equals("PENDING")));
    }

    /** Waits until an attempt at a step of the given kind has failed. */
    void awaitFailure(String runId, String kind) {
        awaitRun(runId, runJson -> streamItems(runJson.path("steps"))
                .filter(step -> isStepOfKind(kind, step))
                .flatMap(step -> streamItems(step.path("attempts")))
                .anyMatch(attempt -> attempt.path("result").asText().equals("FAILED")));
    }

    void killAndRestartAt(String runId, String kind) {
        awaitBegun(runId, kind);
        kill();
        restart();
    }

    /**
     * Switches the clients to the new datacenter at the cutover gate, and then confirms that gate and the point of no
     * return.
     */
    void cutOver(String runId, DemoWorkload clients) {
        JsonNode runAtGate = awaitStep(runId, "gate", step -> true);
        clients.cutOver();
        confirmCurrentStep(runId, runAtGate);
        confirmCurrentStep(runId, awaitStep(runId, "point-of-no-return", step -> true));
    }

    /** Answers the gate of a shared Kafka cluster that precedes the first election. */
    void confirmNewBrokers(String runId) {
        confirmCurrentStep(runId, awaitStep(runId, "gate", step -> true));
    }

    /** Waits until the run has stopped, and returns it. */
    JsonNode awaitEnd(String runId) {
        return awaitRun(runId, TestConvoy::isStopped);
    }

    /**
     * Drives a run to its end and confirms every gate. Convoy is killed and restarted at the first observed step of
     * each phase.
     *
     * @param operatorActions what to do when a step begins, keyed by the step's id without its number
     * @return the phases in which Convoy was killed
     */
    Set<String> finishKilledInEachPhase(String runId, Map<String, Runnable> operatorActions) {
        Set<String> killedPhases = new LinkedHashSet<>();
        JsonNode runJson = awaitStepAfter(runId, "");
        while (!isStopped(runJson)) {
            JsonNode step = findCurrentStep(runJson).orElseThrow();
            String id = step.path("id").asText();
            if (killedPhases.add(step.path("phase").asText())) {
                kill();
                restart();
            }
            operatorActions
                    .getOrDefault(id.substring(id.indexOf('-') + 1), () -> {})
                    .run();
            if (Set.of("gate", "leave-clients", "point-of-no-return")
                    .contains(step.path("kind").asText())) {
                confirmCurrentStep(runId, runJson);
            }
            runJson = awaitStepAfter(runId, id);
        }
        assertThat(runJson.path("state").asText()).isEqualTo("SUCCEEDED");
        return killedPhases;
    }

    private JsonNode awaitStepAfter(String runId, String id) {
        return awaitRun(
                runId,
                runJson -> isStopped(runJson)
                        || findCurrentStep(runJson)
                                .filter(step -> !step.path("id").asText().equals(id))
                                .isPresent());
    }

    private JsonNode awaitRun(String runId, Predicate<JsonNode> condition) {
        try {
            return await().atMost(STEP_TIMEOUT)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(400))
                    .until(() -> failIfNeedsAttention(client().get("/runs/" + runId)), condition);
        } catch (ConditionTimeoutException e) {
            // A CI service may show only the first line of a failure.
            throw new AssertionError("The run did not get there: " + readExplanation(), e);
        }
    }

    /**
     * Fails the test at once with the run's reason if the run needs attention, because it would never continue by
     * itself.
     */
    private static JsonNode failIfNeedsAttention(JsonNode runJson) {
        if (runJson.path("state").asText().equals("NEEDS_ATTENTION")) {
            String step = findCurrentStep(runJson).map(JsonNode::toPrettyString).orElse("");
            throw new AssertionError(
                    "The run needs attention: " + runJson.path("reason").asText() + System.lineSeparator() + step);
        }
        return runJson;
    }

    void confirmCurrentStep(String runId, JsonNode runJson) {
        String step = findCurrentStep(runJson).orElseThrow().path("id").asText();
        // A client gate takes no answer while it is closed.
        awaitRun(runId, current -> findCurrentStep(current)
                .filter(found -> found.path("id").asText().equals(step) && isClosedGate(found))
                .isEmpty());
        client().post("/runs/" + runId + "/steps/" + step + "/confirmation", Map.of("comment", "yes"));
    }

    /** Returns whether the step is a gate that has not been polled yet or whose proofs do not hold. */
    static boolean isClosedGate(JsonNode step) {
        return isStepOfKind("gate", step)
                && (!step.hasNonNull("progress") || step.path("progress").hasNonNull("gateClosure"));
    }

    void rollBack(String runId) {
        client().post("/runs/" + runId + "/rollback", Map.of());
    }

    /** Rolls back a Cassandra run whose clients have not moved. A sample is short, so a pause in it may find the gate open. */
    void rollBackBeforeCutover(String runId) {
        rollBack(runId);
        JsonNode runJson = awaitRun(runId, current -> findCurrentStep(current)
                .filter(step -> step.path("status").asText().equals("UNDOING") && !isClosedGate(step))
                .isPresent());
        if (isStepOfKind("gate", findCurrentStep(runJson).orElseThrow())) {
            confirmCurrentStep(runId, runJson);
        }
    }

    JsonNode readStatus() {
        return client().get(clusterPath("/status"));
    }

    boolean areSchemaChangesAllowed() {
        return readStatus().at("/schemaChanges/allowed").asBoolean();
    }

    boolean isAuditIntact() {
        AuditVerificationBody verification = client().get("/audit/verification", AuditVerificationBody.class);
        assertThat(AuditVerificationFormatter.formatLines(verification))
                .filteredOn(line -> line.startsWith("  "))
                .isEmpty();
        return AuditVerificationFormatter.isSuccessful(verification);
    }

    static Stream<JsonNode> streamItems(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false);
    }

    static boolean isStepOfKind(String kind, JsonNode step) {
        boolean isUndoing = step.path("status").asText().equals("UNDOING");
        return step.path(isUndoing ? "undo" : "kind").asText().equals(kind);
    }

    private String clusterPath(String suffix) {
        return "/clusters/" + clusterName + suffix;
    }

    @Override
    public void close() {
        server.close();
    }

    static boolean isStopped(JsonNode runJson) {
        return RunView.isStopped(ApiResponses.read(runJson, RunDetail.class));
    }

    static Optional<JsonNode> findCurrentStep(JsonNode runJson) {
        RunDetail detail = ApiResponses.read(runJson, RunDetail.class);
        return RunView.findCurrentStep(detail)
                .map(step -> runJson.path("steps").get(detail.steps().indexOf(step)));
    }

    /** Abandons the cluster's first run, and returns the id of the run that follows it. */
    String abandonAndPlanAgain(String runId) {
        client().post("/runs/" + runId + "/abandon", Map.of("reason", "to plan again"));
        JsonNode plan = await().atMost(STEP_TIMEOUT)
                .pollInterval(Duration.ofSeconds(2))
                .until(this::createPlan, OrdersRig::canBeApproved);
        assertThat(plan.toString()).contains("abandoned run " + runId);
        approvePlan(plan);
        startWave("again");
        return awaitRunId(2);
    }
}
