package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Follows the board of a run and answers for the applications' owners. */
final class ApplicationOwners {

    private final TestConvoy convoy;
    private final String runPath;
    private final Map<String, String> lastLines = new HashMap<>();

    /** What an owner does before answering. */
    interface Work {
        void run() throws Exception;
    }

    ApplicationOwners(TestConvoy convoy, RunOperator operator) {
        this.convoy = convoy;
        this.runPath = operator.path();
    }

    /** Waits for a question with the action {@code STOP}, {@code START} or {@code MOVE} that names the datacenter, does the work, and answers. */
    void answer(String application, String action, String datacenter, Work work) throws Exception {
        awaitRow(
                application,
                row -> row.path("state").asText().equals("ASKED")
                        && row.at("/question/action").asText().equals(action)
                        && row.at("/question/text").asText().split("[,.]", 2)[0].endsWith(datacenter));
        work.run();
        post(application, "done");
    }

    void goBack(String application) {
        post(application, "go-back");
    }

    void awaitProven(String application) {
        awaitRow(application, row -> row.path("state").asText().equals("PROVEN"));
    }

    /** Waits until the operator is shown the objection. The application must not count as done meanwhile. */
    void awaitObjection(String application, String objection) {
        awaitRow(application, row -> {
            assertThat(row.path("state").asText()).as(row.toString()).isNotIn("PROVEN", "ACCEPTED");
            return TestConvoy.findCurrentStep(convoy.client().get(runPath))
                    .orElseThrow()
                    .findValues("objections")
                    .toString()
                    .contains(objection);
        });
    }

    void awaitDetail(String application, String text) {
        awaitRow(application, row -> row.path("detail").asText().contains(text));
    }

    private void post(String application, String answer) {
        convoy.client()
                .post(
                        runPath + "/applications/" + application + "/answers",
                        Map.of("answer", answer, "comment", "by its owner"));
    }

    private void awaitRow(String application, Predicate<JsonNode> condition) {
        await(application)
                .atMost(Duration.ofMinutes(8))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> {
                    JsonNode run = convoy.client().get(runPath);
                    assertThat(run.path("state").asText())
                            .as(run.path("reason").asText())
                            .isNotEqualTo("NEEDS_ATTENTION");
                    Optional<JsonNode> closure = TestConvoy.findCurrentStep(run)
                            .map(step -> step.path("progress"))
                            .filter(progress -> progress.hasNonNull("gateClosure"));
                    log("gate", closure.map(JsonNode::toString).orElse("open"));
                    JsonNode rows =
                            convoy.client().get(runPath + "/applications").path("items");
                    rows.forEach(row -> log(
                            row.path("application").asText(),
                            row.path("state").asText() + " "
                                    + row.at("/question/key").asText() + " "
                                    + row.path("detail").asText()));
                    return closure.isEmpty()
                            && TestConvoy.streamItems(rows)
                                    .filter(row ->
                                            row.path("application").asText().equals(application))
                                    .anyMatch(condition);
                });
    }

    @SuppressWarnings("SystemOut")
    private void log(String subject, String line) {
        if (!line.equals(lastLines.put(subject, line))) {
            System.out.println(LocalTime.now(ZoneOffset.UTC) + " " + subject + ": " + line);
        }
    }
}
