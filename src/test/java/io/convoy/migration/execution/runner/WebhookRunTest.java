package io.convoy.migration.execution.runner;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInRelativeOrder;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.notNullValue;

import io.convoy.PostgresForTests;
import io.convoy.ShiftedClock;
import io.convoy.TestClusters;
import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.Json;
import io.convoy.common.base.RunId;
import io.convoy.common.base.SecretReference;
import io.convoy.common.base.StepId;
import io.convoy.inventory.applications.Application;
import io.convoy.inventory.document.InventoryExport;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.store.InventoryImporter;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.migration.execution.applications.ApplicationCutover;
import io.convoy.migration.execution.applications.ApplicationGates;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.gates.GateAnswers;
import io.convoy.migration.execution.gates.UnattendedGates;
import io.convoy.migration.execution.guard.HandlerDecorator;
import io.convoy.migration.execution.guard.RestoredRunCheck;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.store.ConfirmationStore;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunPlanSource;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.migration.execution.triggers.FiredTrigger;
import io.convoy.migration.execution.triggers.ParkedTriggers;
import io.convoy.migration.execution.triggers.RecordingRunTriggers;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.GeneralStep.Webhook;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Undo;
import io.convoy.migration.webhook.delivery.FakeWebhookReceiver;
import io.convoy.migration.webhook.delivery.FakeWebhookReceiver.Reply;
import io.convoy.migration.webhook.subscriptions.FakeSubscriptions;
import io.convoy.migration.webhook.subscriptions.HookSubscription;
import io.convoy.web.api.TokensForTests;
import io.quarkus.arc.Arc;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs whose only step asks a webhook: a real server on loopback, the engine over a real PostgreSQL, and no waiting. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class WebhookRunTest {

    private static final Actor ANN = new Actor("ann");

    @Inject
    RunStore store;

    @Inject
    ConfirmationStore confirmations;

    @Inject
    GateAnswers gateAnswers;

    @Inject
    UnattendedGates unattendedGates;

    @Inject
    NoteStore notes;

    @Inject
    RunPolicies guards;

    @Inject
    InventoryStore inventory;

    @Inject
    InventoryImporter imports;

    @Inject
    StepHandlerRegistry handlers;

    @Inject
    ApplicationGates applicationGates;

    @Inject
    FakeSubscriptions subscriptions;

    @Inject
    ShiftedClock clock;

    @Inject
    ParkedTriggers parked;

    @TempDir
    Path secrets;

    private final RecordingRunTriggers triggers = new RecordingRunTriggers();
    private final Deque<Reply> answers = new ArrayDeque<>();
    private final FakeWebhookReceiver automation =
            new FakeWebhookReceiver(message -> message.path().equals("/events") ? Reply.of(200) : next());
    private boolean diesBeforeSettling;
    private boolean asksApplication;
    private RunService runs;
    private Runner runner;
    private RunId run;

    private synchronized Reply next() {
        return Optional.ofNullable(answers.poll()).orElseGet(() -> Reply.of(200));
    }

    @BeforeEach
    void startARun() throws IOException {
        ClusterName cluster = imported();
        Path url = Files.writeString(secrets.resolve("url"), automation.url() + "/cutover?token=hunter2");
        RunPlanSource plans = ignored -> plan(cluster, new SecretReference("file:" + url));
        RunLedger ledger = new MortalLedger(plans);
        HandlerDecorator question =
                (position, context, handler) -> asksApplication ? askApplication(context) : handler.get();
        runner = new Runner(
                ledger,
                handlers,
                TestChecks.of(unattendedGates, applicationGates, question),
                (position, context, poll) -> poll.apply(context),
                inventory,
                Arc.container().instance(RestoredRunCheck.class).get(),
                clock);
        runs = new RunService(
                store, confirmations, plans, new RunCommands(store, triggers, guards, clock), gateAnswers, clock);
        run = QuarkusTransaction.requiringNew()
                .call(() -> parked.park(runs.start(cluster, "pilot", 1, Digest.of("plan"), ANN)));
    }

    @AfterEach
    void endTheRun() {
        clock.reset();
        subscriptions.removeAll();
        automation.close();
        QuarkusTransaction.requiringNew().run(() -> store.findRun(run)
                .filter(left -> !left.state().isFinal())
                .ifPresent(left -> store.writeState(left, new RunState.RolledBack(), clock.instant())));
        parked.remove(run);
    }

    @Test
    void aHookThatAnswersNotYetIsCalledAgainAtTheRequestedTime() {
        answers.add(Reply.of(202, "3 clients left"));
        answers.add(
                Reply.of(200, "{\"answer\": \"not-yet\", \"retryAfter\": \"PT5M\", \"reason\": \"team-b is moving\"}"));
        answers.add(new Reply(503, "", List.of("Retry-After", "60")));

        runner.poll(new FiredTrigger(run, "test"));
        assertThat(state().reason()).endsWith("says not yet (202)");
        Instant before = clock.instant();
        runner.poll(new FiredTrigger(run, "test"));
        assertThat(state().reason()).endsWith("says not yet (200)");
        assertThat(triggers.next.orElseThrow())
                .isBetween(before.plus(Duration.ofMinutes(5)), clock.instant().plus(Duration.ofMinutes(5)));
        runner.poll(new FiredTrigger(run, "test"));
        assertThat(state()).isInstanceOf(RunState.Waiting.class);
        runner.poll(new FiredTrigger(run, "test"));

        assertThat(state()).isInstanceOf(RunState.Succeeded.class);
        assertThat(ids()).hasSize(4).containsOnly(run + "/cutover/forward");
        assertThat(attempts()).as("waiting is no failed attempt").hasSize(1);
        deliveries()
                .body("items.attempt", contains(4, 3, 2, 1))
                .body("items.verdict", contains("AGREED", "NOT_YET", "NOT_YET", "NOT_YET"))
                .body("items.status", contains(200, 503, 200, 202))
                .body("items[2].said", equalTo("team-b is moving"))
                .body("items[0].step", equalTo("cutover"));
    }

    @Test
    void aFailingHookIsCalledAgainByTheStepsRetries() {
        answers.add(Reply.of(500, "stack trace"));

        runner.poll(new FiredTrigger(run, "test"));
        assertThat(state().reason())
                .contains("it answered 500; next try in 5 s")
                .doesNotContain("stack trace");
        runner.poll(new FiredTrigger(run, "test"));

        assertThat(state()).isInstanceOf(RunState.Succeeded.class);
        assertThat(ids()).hasSize(2).containsOnly(run + "/cutover/forward");
        assertThat(attempts()).hasSize(2);
    }

    @Test
    void aRefusalNeedsAnOperatorAndOnlyAdministratorsSeeTheHooksResponse() throws Exception {
        answers.add(Reply.of(403, "{\"reason\": \"team-b is on leave\"}"));

        runner.poll(new FiredTrigger(run, "test"));

        assertThat(state()).isInstanceOf(RunState.NeedsAttention.class);
        assertThat(state().reason())
                .contains("refused (403)")
                .doesNotContain("team-b is on leave")
                .doesNotContain("hunter2");
        deliveries().body("items.verdict", contains("REFUSED")).body("items[0].said", equalTo("team-b is on leave"));
        assertThat(deliveries().extract().asString()).doesNotContain("hunter2");
        String operator = TokensForTests.createToken("olga", "operator");
        for (String path : List.of("/runs/" + run + "/deliveries", "/audit?limit=200", "/runs")) {
            assertThat(given().header("Authorization", "Bearer " + operator)
                            .get("/api/v1" + path)
                            .then()
                            .statusCode(200)
                            .extract()
                            .asString())
                    .as(path)
                    .doesNotContain("team-b is on leave");
        }
    }

    @Test
    void aHookIsCalledAgainWithTheSameIdAfterACrash() {
        diesBeforeSettling = true;
        assertThatThrownBy(() -> runner.poll(new FiredTrigger(run, "test"))).isInstanceOf(ProcessDied.class);
        assertThat(state()).as("the answer was not recorded").isEqualTo(new RunState.Running(0));

        runner.poll(new FiredTrigger(run, "test"));

        assertThat(state()).isInstanceOf(RunState.Succeeded.class);
        assertThat(ids()).hasSize(2).containsOnly(run + "/cutover/forward");
        assertThat(automation.received().get(1).text())
                .isEqualTo(automation.received().get(0).text());
    }

    @Test
    void anApplicationsQuestionIsDeliveredAndItsReplyIsTheAnswer() {
        asksApplication = true;

        await().atMost(Duration.ofMinutes(2)).pollInSameThread().until(() -> {
            runner.poll(new FiredTrigger(run, "test"));
            return state() instanceof RunState.Succeeded;
        });

        assertThat(ids()).containsExactly(run + "/cutover/forward/unclaimed/1");
        assertThat(Json.parse(automation.received().get(0).text())
                        .at("/data/action")
                        .asText())
                .isEqualTo("stop");
        deliveries().body("items.verdict", contains("AGREED"));
    }

    private static Outcome askApplication(StepContext context) {
        ApplicationCutover cutover = ApplicationCutover.of(context, Application.UNCLAIMED);
        cutover.ask("stop", ClientGate.Action.STOP, "stop clients").ifPresent(cutover::markAccepted);
        return ApplicationCutover.summarize(context, List.of(Application.UNCLAIMED), Duration.ZERO);
    }

    @Test
    void aRollbackSendsADifferentRequest() {
        answers.add(Reply.of(202));
        runner.poll(new FiredTrigger(run, "test"));

        QuarkusTransaction.requiringNew().run(() -> runs.rollBack(run, ANN));
        runner.poll(new FiredTrigger(run, "test"));
        runner.poll(new FiredTrigger(run, "test"));

        assertThat(state()).isInstanceOf(RunState.RolledBack.class);
        assertThat(ids()).containsExactly(run + "/cutover/forward", run + "/cutover/back");
    }

    @Test
    void theServerSendsRunEventsToSubscribers() throws IOException {
        Path url = Files.writeString(secrets.resolve("events"), automation.url() + "/events");
        SecretReference subscriber = new SecretReference("file:" + url);
        subscriptions.add(new HookSubscription(subscriber, List.of("run.*", "step.*"), Optional.empty()));
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> given().get("/api/v1/subscribers")
                .then()
                .body("items.find { it.receiver == '" + subscriber + "' }.position", notNullValue()));
        answers.add(Reply.of(403));

        runner.poll(new FiredTrigger(run, "test"));
        QuarkusTransaction.requiringNew().run(() -> runs.retry(run, ANN));
        runner.poll(new FiredTrigger(run, "test"));

        List<String> all = List.of("run.started", "run.needs-attention", "step.done", "run.succeeded");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(deliveredEvents()).containsExactlyElementsOf(all));
        deliveries()
                .body(
                        "items.type",
                        containsInRelativeOrder(
                                "io.convoy.run.succeeded", "io.convoy.run.needs-attention", "io.convoy.run.started"));
    }

    private List<String> deliveredEvents() {
        return automation.received().stream()
                .filter(message ->
                        message.path().equals("/events") && message.text().contains(run.toString()))
                .map(message -> message.text().replaceAll(".*\"type\":\"io.convoy.([a-z.-]+)\".*", "$1"))
                .toList();
    }

    private ValidatableResponse deliveries() {
        return given().get("/api/v1/runs/" + run + "/deliveries").then().statusCode(200);
    }

    private List<String> ids() {
        return automation.received().stream()
                .map(message -> message.header("webhook-id"))
                .toList();
    }

    private RunState state() {
        return QuarkusTransaction.requiringNew()
                .call(() -> store.findRun(run).orElseThrow().state());
    }

    private List<Attempt> attempts() {
        return QuarkusTransaction.requiringNew().call(() -> store.listAttempts(run));
    }

    private ClusterName imported() {
        String name = "asked-" + UUID.randomUUID().toString().substring(0, 8);
        String file = InventoryExport.toYaml(new Fleet(name, List.of(TestClusters.withTargetDatacenter(name))));
        imports.importFleet(ANN, ImportFormat.YAML, file.getBytes(StandardCharsets.UTF_8), Optional.empty());
        return new ClusterName(name);
    }

    private static ChangePlan plan(ClusterName cluster, SecretReference url) {
        PlannedStep cutover = new PlannedStep(
                new StepId("cutover"),
                "phase",
                "Ask",
                new Webhook(url, Optional.empty(), "move clients"),
                Undo.by(new Webhook(url, Optional.empty(), "move clients back"), "Asks."),
                "To know.",
                Duration.ofMinutes(1),
                Duration.ofHours(1));
        return new ChangePlan("fleet", cluster, "test", "Asks.", List.of(), List.of(), List.of(cutover));
    }

    private static final class ProcessDied extends Error {}

    /** Imitates the container's proxy around the real bean, and can crash once between the call and its settlement. */
    private final class MortalLedger extends RunLedger {

        MortalLedger(RunPlanSource plans) {
            super(store, confirmations, notes, plans, triggers, guards);
        }

        @Override
        public Optional<ClaimedStep> claim(FiredTrigger id, Instant now) {
            return QuarkusTransaction.requiringNew().call(() -> super.claim(id, now));
        }

        @Override
        public void settle(ClaimedStep claimedStep, Outcome outcome, Instant now) {
            if (diesBeforeSettling) {
                diesBeforeSettling = false;
                throw new ProcessDied();
            }
            QuarkusTransaction.requiringNew().run(() -> super.settle(claimedStep, outcome, now));
        }
    }
}
