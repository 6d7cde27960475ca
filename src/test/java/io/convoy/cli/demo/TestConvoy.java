package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.api.audit.AuditVerificationBody;
import io.convoy.api.runs.RunDetail;
import io.convoy.base.ClusterName;
import io.convoy.cli.client.Answers;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.output.AuditVerificationFormatter;
import io.convoy.cli.output.RunView;
import java.io.IOException;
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

/**
 * A Convoy server in its own process, which tests can kill and restart. It also offers the API calls of an operator.
 */
final class TestConvoy implements AutoCloseable {

    private static final Duration LONGEST_STEP = Duration.ofMinutes(10);

    private final DemoDirectory place;
    private final Map<String, String> secrets;
    private final ClusterName moving;
    private final int port = DemoDirectory.findFreePort();
    private DemoServer server;

    TestConvoy(DemoDirectory place, ClusterName moving, Map<String, String> secrets) {
        this.place = place;
        this.moving = moving;
        this.secrets = secrets;
        this.server = DemoServer.start(place, port, secrets);
    }

    ConvoyClient client() {
        return server.client();
    }

    /** Kills the process without a chance to shut down. Its PostgreSQL keeps running. */
    void kill() {
        ProcessHandle process = ProcessHandle.of(server.pid()).orElseThrow();
        process.destroyForcibly();
        process.onExit().join();
        server.close();
    }

    void startAgain() {
        server = DemoServer.start(place, port, secrets);
    }

    void importInventory(Path file) throws IOException {
        importInventory(Files.readAllBytes(file));
    }

    void importInventory(byte[] yaml) {
        client().postBytes("/inventory/imports?format=yaml&dryRun=false", yaml);
    }

    JsonNode plan() {
        client().post(cluster("/plans"), Map.of());
        return client().get(cluster("/plans/latest"));
    }

    void approve(JsonNode plan) {
        client().put(
                        cluster("/plans/latest/approval"),
                        Map.of("digest", plan.path("digest").asText(), "comment", "reviewed"));
    }

    void startWave(String name) {
        client().put(
                        "/program",
                        Map.of(
                                "limits", Map.of("clusters", 1),
                                "waves", List.of(Map.of("name", name, "clusters", List.of(moving)))));
        client().post("/waves/" + name + "/start", Map.of());
    }

    String explanation() {
        return client().get(cluster("/explain")).path("reason").asText();
    }

    /** Waits until the cluster has the given number of runs, and returns the id of the latest. */
    String run(int number) {
        return await().atMost(LONGEST_STEP)
                .until(() -> client().get("/runs?cluster=" + moving).path("items"), all -> all.size() >= number)
                .get(0)
                .path("id")
                .asText();
    }

    /** Waits until the current step is of the given kind and meets the condition, and returns the run. */
    JsonNode awaitStep(String run, String kind, Predicate<JsonNode> wish) {
        return awaitRun(run, seen -> findCurrentStep(seen)
                .filter(step -> isOf(kind, step))
                .filter(wish)
                .isPresent());
    }

    /**
     * Waits until a step of the given kind or name has begun. A short step may already have ended when it is first
     * seen.
     */
    void awaitBegun(String run, String kind) {
        awaitRun(run, seen -> items(seen.path("steps"))
                .anyMatch(step -> (isOf(kind, step) || step.path("id").asText().endsWith("-" + kind))
                        && !step.path("status").asText().equals("PENDING")));
    }

    /** Waits until an attempt at a step of the given kind has failed. */
    void awaitFailure(String run, String kind) {
        awaitRun(run, seen -> items(seen.path("steps"))
                .filter(step -> isOf(kind, step))
                .flatMap(step -> items(step.path("attempts")))
                .anyMatch(attempt -> attempt.path("result").asText().equals("FAILED")));
    }

    void killAt(String run, String kind) {
        awaitBegun(run, kind);
        kill();
        startAgain();
    }

    /**
     * Switches the clients to the new datacenter at the cutover gate, and then confirms that gate and the point of no
     * return.
     */
    void cutOver(String run, DemoWorkload clients) {
        JsonNode asked = awaitStep(run, "gate", step -> true);
        clients.cutOver();
        confirm(run, asked);
        confirm(run, awaitStep(run, "point-of-no-return", step -> true));
    }

    /** Waits until the run has stopped, and returns it. */
    JsonNode awaitEnd(String run) {
        return awaitRun(run, TestConvoy::isStopped);
    }

    /**
     * Drives a run to its end and confirms every gate. Convoy is killed and restarted at the first observed step of
     * each phase.
     *
     * @param operatorActions what to do when a step begins, keyed by the step's id without its number
     * @return the phases in which Convoy was killed
     */
    Set<String> finishKilledInEachPhase(String run, Map<String, Runnable> people) {
        Set<String> killed = new LinkedHashSet<>();
        JsonNode at = awaitStepAfter(run, "");
        while (!isStopped(at)) {
            JsonNode step = findCurrentStep(at).orElseThrow();
            String id = step.path("id").asText();
            if (killed.add(step.path("phase").asText())) {
                kill();
                startAgain();
            }
            people.getOrDefault(id.substring(id.indexOf('-') + 1), () -> {}).run();
            if (Set.of("gate", "leave-clients", "point-of-no-return")
                    .contains(step.path("kind").asText())) {
                confirm(run, at);
            }
            at = awaitStepAfter(run, id);
        }
        assertThat(at.path("state").asText()).isEqualTo("SUCCEEDED");
        return killed;
    }

    private JsonNode awaitStepAfter(String run, String id) {
        return awaitRun(
                run,
                seen -> isStopped(seen)
                        || findCurrentStep(seen)
                                .filter(step -> !step.path("id").asText().equals(id))
                                .isPresent());
    }

    private JsonNode awaitRun(String run, Predicate<JsonNode> wish) {
        return await().atMost(LONGEST_STEP)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(400))
                .until(() -> needingNobody(client().get("/runs/" + run)), wish);
    }

    /**
     * Fails the test at once with the run's reason if the run needs attention, because it would never continue by
     * itself.
     */
    private static JsonNode needingNobody(JsonNode run) {
        if (run.path("state").asText().equals("NEEDS_ATTENTION")) {
            String step = findCurrentStep(run).map(JsonNode::toPrettyString).orElse("");
            throw new AssertionError(
                    "The run needs attention: " + run.path("reason").asText() + System.lineSeparator() + step);
        }
        return run;
    }

    void confirm(String run, JsonNode at) {
        String step = findCurrentStep(at).orElseThrow().path("id").asText();
        client().post("/runs/" + run + "/steps/" + step + "/confirmation", Map.of("comment", "yes"));
    }

    void rollBack(String run) {
        client().post("/runs/" + run + "/rollback", Map.of());
    }

    JsonNode status() {
        return client().get(cluster("/status"));
    }

    boolean schemaChangesAllowed() {
        return status().at("/schemaChanges/allowed").asBoolean();
    }

    boolean auditIsIntact() {
        AuditVerificationBody verdict = client().get("/audit/verification", AuditVerificationBody.class);
        assertThat(AuditVerificationFormatter.formatLines(verdict))
                .filteredOn(line -> line.startsWith("  "))
                .isEmpty();
        return AuditVerificationFormatter.isSuccessful(verdict);
    }

    static Stream<JsonNode> items(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false);
    }

    private static boolean isOf(String kind, JsonNode step) {
        boolean back = step.path("status").asText().equals("UNDOING");
        return step.path(back ? "undo" : "kind").asText().equals(kind);
    }

    private String cluster(String rest) {
        return "/clusters/" + moving + rest;
    }

    @Override
    public void close() {
        server.close();
    }

    static boolean isStopped(JsonNode run) {
        return RunView.isStopped(Answers.read(run, RunDetail.class));
    }

    private static Optional<JsonNode> findCurrentStep(JsonNode run) {
        RunDetail detail = Answers.read(run, RunDetail.class);
        return RunView.findCurrentStep(detail)
                .map(step -> run.path("steps").get(detail.steps().indexOf(step)));
    }
}
