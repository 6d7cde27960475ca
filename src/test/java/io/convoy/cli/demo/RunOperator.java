package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** Follows a run in either direction as its operator: it confirms every gate on the way and logs the progress. */
final class RunOperator {

    private static final Set<String> CONFIRMED_KINDS = Set.of("gate", "leave-clients", "point-of-no-return");

    /** After two failures of nodes in a row, a pass waits 15 minutes for further ones. */
    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(20);

    private final TestConvoy convoy;
    private final String runId;
    private final Set<String> confirmed = new HashSet<>();
    private boolean isRollingBack;
    private String lastProgress = "";

    private RunOperator(TestConvoy convoy, String runId) {
        this.convoy = convoy;
        this.runId = runId;
    }

    /** Plans and approves the cluster's migration, and starts it as the run with the given number. */
    static RunOperator start(TestConvoy convoy, int number) {
        return start(convoy, convoy.createPlan(), number);
    }

    static RunOperator start(TestConvoy convoy, JsonNode plan, int number) {
        return start(convoy, plan, number, "wave-" + number);
    }

    static RunOperator start(TestConvoy convoy, JsonNode plan, int number, String wave) {
        assertThat(plan.findParents("severity"))
                .noneMatch(finding -> finding.path("severity").asText().equalsIgnoreCase("blocker"));
        convoy.approvePlan(plan);
        convoy.startWave(wave);
        return new RunOperator(convoy, convoy.awaitRunId(number));
    }

    void rollBack() {
        isRollingBack = true;
        convoy.rollBack(runId);
    }

    void confirmCurrentStep() {
        convoy.confirmCurrentStep(runId, convoy.client().get(path()));
    }

    String path() {
        return "/runs/" + runId;
    }

    /** Waits, without answering a gate, until Convoy has proposed an amendment whose changes contain the text. */
    JsonNode awaitAmendment(String text) {
        return await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .until(
                        () -> convoy.client().get(path() + "/amendments").at("/items/0"),
                        amendment -> amendment.path("state").asText().equals("PROPOSED")
                                && amendment.path("changes").toString().contains(text));
    }

    @SuppressWarnings("SystemOut")
    void approve(JsonNode amendment) {
        System.out.println(convoy.client()
                .put(
                        path() + "/amendments/" + amendment.path("number") + "/approval",
                        Map.of("digest", amendment.path("digest").asText()))
                .toPrettyString());
    }

    /** Waits, without answering a gate, until the current step's progress contains the text. */
    void followToProgress(String text) {
        assertThat(TestConvoy.isStopped(follow(run -> lastProgress.contains(text), false)))
                .as(lastProgress)
                .isFalse();
    }

    /** Waits until the client gate takes an answer, and gives none. */
    void followToOpenGate() {
        followToGate(step -> !TestConvoy.isClosedGate(step));
    }

    void followToClosedGate() {
        followToGate(TestConvoy::isClosedGate);
    }

    private void followToGate(Predicate<JsonNode> condition) {
        JsonNode run = follow(
                current -> TestConvoy.findCurrentStep(current)
                        .filter(step -> TestConvoy.isStepOfKind("gate", step))
                        .filter(condition)
                        .isPresent(),
                false);
        assertThat(TestConvoy.isStopped(run)).as(lastProgress).isFalse();
    }

    void killAndRestartConvoy() {
        convoy.kill();
        convoy.restart();
    }

    /** Waits until a step has begun whose name, without its number, matches the pattern. That step is not confirmed yet. */
    void followTo(String stepName) {
        JsonNode run = follow(current -> TestConvoy.streamItems(current.path("steps"))
                .anyMatch(step -> step.path("id").asText().matches("\\d+-" + stepName)
                        && !step.path("status").asText().equals("PENDING")));
        assertThat(TestConvoy.isStopped(run))
                .as("stopped at %s: %s", lastProgress, run.path("reason"))
                .isFalse();
    }

    JsonNode followToEnd() {
        return follow(run -> false);
    }

    private JsonNode follow(Predicate<JsonNode> isReached) {
        return follow(isReached, true);
    }

    @SuppressWarnings("SystemOut")
    private JsonNode follow(Predicate<JsonNode> isReached, boolean answersGates) {
        AtomicLong stepStart = new AtomicLong(System.nanoTime());
        return await().atMost(Duration.ofHours(1))
                .pollInterval(Duration.ofMillis(400))
                .until(() -> convoy.client().get("/runs/" + runId), run -> {
                    JsonNode step = TestConvoy.findCurrentStep(run).orElse(MissingNode.getInstance());
                    String position =
                            step.path("id").asText() + " " + step.path("status").asText();
                    String progress =
                            position + " " + step.at("/progress/detail").asText();
                    if (!progress.equals(lastProgress)) {
                        System.out.println(LocalTime.now(ZoneOffset.UTC) + " " + progress);
                    }
                    if (!lastProgress.startsWith(position)) {
                        stepStart.set(System.nanoTime());
                    }
                    lastProgress = progress;
                    assertThat(Duration.ofNanos(System.nanoTime() - stepStart.get()))
                            .as(progress)
                            .isLessThan(STEP_TIMEOUT);
                    assertThat(run.path("state").asText())
                            .as("%s: %s", position, run.path("reason"))
                            .isNotEqualTo("NEEDS_ATTENTION");
                    if (isReached.test(run) || TestConvoy.isStopped(run)) {
                        return true;
                    }
                    if (answersGates
                            && CONFIRMED_KINDS.stream().anyMatch(kind -> TestConvoy.isStepOfKind(kind, step))
                            && isRollingBack == step.path("status").asText().equals("UNDOING")
                            && confirmed.add(position)) {
                        convoy.confirmCurrentStep(runId, run);
                    }
                    return false;
                });
    }
}
