package io.convoy.reporting.notification.outbox;

import static io.convoy.program.scheduling.PretendFleet.inTransaction;
import static io.convoy.reporting.notification.ReceiversForTests.CONSOLE_URL;
import static io.convoy.reporting.notification.ReceiversForTests.MAIL;
import static io.convoy.reporting.notification.ReceiversForTests.PAGERDUTY;
import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.PostgresForTests;
import io.convoy.audit.log.AuditLog;
import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.common.database.DatabaseClock;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.migration.webhook.delivery.FakeWebhookReceiver;
import io.convoy.migration.webhook.delivery.WebhookAnswer;
import io.convoy.program.scheduling.PretendFleet;
import io.convoy.reporting.notification.MailServerForTests.ReceivedMail;
import io.convoy.reporting.notification.ReceiversForTests;
import io.convoy.reporting.notification.model.OnCallRota;
import io.convoy.reporting.notification.watch.WaitMonitor;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.path.json.JsonPath;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends through the real outbox to an SMTP server and to HTTP receivers on loopback. The test plays the timers. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
@QuarkusTestResource(ReceiversForTests.class)
class NotificationDeliveryTest {

    private static final Actor ANN = new Actor("ann");
    private static final Duration DIGEST_DELAY = Duration.ofMinutes(6);

    private final String name = "notify-" + UUID.randomUUID().toString().substring(0, 8);
    private final String address = name + "@example.com";
    private final String routingKey = UUID.randomUUID().toString().replace("-", "");
    private final AtomicInteger chatStatus = new AtomicInteger(200);
    private final FakeWebhookReceiver chat =
            new FakeWebhookReceiver(request -> FakeWebhookReceiver.Reply.of(chatStatus.get(), "ok"));

    @Inject
    RouteService routes;

    @Inject
    OnCallService onCall;

    @Inject
    NoticeCollector collector;

    @Inject
    MessageLedger ledger;

    @Inject
    MessageSender sender;

    @Inject
    NotificationDispatcher dispatcher;

    @Inject
    WaitMonitor waits;

    @Inject
    AuditLog audit;

    @Inject
    PretendFleet fleet;

    @Inject
    RunService runs;

    @Inject
    RunStore runStore;

    @Inject
    DatabaseClock clock;

    @TempDir
    Path secrets;

    @BeforeEach
    void deleteRoutes() {
        routes.listReports().forEach(route -> routes.deleteRoute(route.name(), ANN));
        onCall.saveRota(OnCallRota.NONE, ANN);
    }

    @AfterEach
    void cleanUp() {
        deleteRoutes();
        // A run that a failed test leaves active would make every later test's change of the program fail.
        fleet.adopt(new ClusterName(name));
        fleet.endActiveRuns();
        chat.close();
    }

    @Test
    void aGateIsAnnouncedOnceOnEveryChannelAndItsIncidentIsResolvedByTheAnswer() throws IOException {
        putJson("/on-call", Map.of("addresses", List.of("duty-" + address)));
        saveRoute(
                "mail",
                Map.of("channel", "email", "to", List.of("owner", "on-call"), "events", List.of("gate.waiting")));
        saveChatRoute("slack", "gate.waiting");
        saveChatRoute("teams", "gate.waiting");
        savePagerDutyRoute();
        ClusterName cluster = importGatedCluster();
        fleet.approvePlan(fleet.createPlan(cluster));
        Run run = inTransaction(() -> fleet.startRun(cluster, "none"));
        String link = CONSOLE_URL + "/ui/runs/" + run.id();

        deliverUntil(() -> !listPagerDutyEvents().isEmpty() && listChatBodies().size() == 2);

        for (String reader : List.of(address, "duty-" + address)) {
            ReceivedMail mail = MAIL.awaitMail(reader, any -> any.body().contains(link));
            assertThat(mail.subject()).isEqualTo(name + " waits for an answer");
            assertThat(mail.body()).contains("Ready für <b>more</b>?", "\n" + link + "\n");
            assertThat(mail.contentType()).startsWith("text/plain");
        }
        assertThat(listChatBodies()).allMatch(body -> body.contains(link) && body.contains("für"));
        waits.recordChanges();
        String step = listAuditDetails("gate.waiting").get(0).getString("step");
        runs.confirmStep(run.id(), new StepId(step), "yes", ANN);

        deliverUntil(() -> listPagerDutyEvents().size() == 2);

        List<JsonPath> events = listPagerDutyEvents();
        assertThat(events).extracting(event -> event.getString("event_action")).containsExactly("trigger", "resolve");
        assertThat(events.get(1).getString("dedup_key")).isEqualTo(events.get(0).getString("dedup_key"));
        assertThat(listAuditDetails("gate.waiting")).hasSize(1);
        assertThat(MAIL.listMails(address)).hasSize(1);
        assertThat(get("/api/v1/notifications").asString()
                        + get("/api/v1/notification-routes").asString()
                        + get("/ui/notifications").asString())
                .contains(name)
                .doesNotContain(routingKey, "s3cret");
    }

    @Test
    void theOwnerOfAnApplicationGetsItsQuestion() {
        saveRoute("mail", Map.of("channel", "email", "to", List.of("owner"), "events", List.of("gate.waiting")));
        importGatedCluster();
        String owner = "billing-" + address;
        putJson(
                "/applications",
                Map.of(
                        "applications",
                        List.of(Map.of("name", "billing", "owner", owner, "clusters", name, "roles", "billing"))));
        QuarkusTransaction.requiringNew()
                .run(() -> audit.record(
                        ANN,
                        "application.asked",
                        name,
                        Map.of("application", "billing", "action", "STOP", "text", "stop clients")));

        deliverUntil(() -> !MAIL.listMails(owner).isEmpty());

        assertThat(MAIL.listMails(owner).get(0).body()).contains("stop clients", CONSOLE_URL + "/ui/my-clusters");
        assertThat(MAIL.listMails(address)).isEmpty();
    }

    @Test
    void aRunThatNeedsAttentionPagesUntilItEnds() throws IOException {
        savePagerDutyRoute();
        ClusterName cluster = importGatedCluster();
        fleet.approvePlan(fleet.createPlan(cluster));
        inTransaction(() -> runStore.writeState(
                fleet.startRun(cluster, "none"),
                new RunState.NeedsAttention(0, RunState.Direction.FORWARD, "A disk is full\nforeign text"),
                clock.instant()));

        deliverUntil(() -> listPagerDutyEvents().size() == 1);
        assertThat(listPagerDutyEvents().get(0).getString("payload.summary")).isEqualTo(name + " needs attention");
        assertThat(listPagerDutyEvents().get(0).getString("payload.custom_details.details"))
                .contains("A disk is full")
                .doesNotContain("foreign text");

        inTransaction(() -> runStore.writeState(
                runs.findLatest(cluster).orElseThrow(), new RunState.RolledBack(), clock.instant()));
        deliverUntil(() -> listPagerDutyEvents().size() == 2);
        assertThat(listPagerDutyEvents().get(1).getString("event_action")).isEqualTo("resolve");
    }

    @Test
    void twoHundredNewPlansAreOneEmailWithoutTheApprovedAndTheReplacedOnes() {
        saveMailRoute("plan.needs-review");
        inTransaction(() -> {
            IntStream.range(0, 213)
                    .forEach(i -> audit.record(ANN, "plan.made", "cluster:" + name + "-" + i, Map.of("revision", 1)));
            return true;
        });
        record("plan.approved", "cluster:" + name + "-212", Map.of("revision", 1));
        record("plan.made", "cluster:" + name + "-0", Map.of("revision", 2));

        deliverAfter(Duration.ofMinutes(1));
        assertThat(MAIL.listMails(address)).as("while more plans may follow").isEmpty();
        deliverAfter(DIGEST_DELAY);

        assertThat(MAIL.listMails(address)).singleElement().satisfies(mail -> {
            assertThat(mail.subject()).isEqualTo("212 plans wait for review");
            assertThat(mail.body())
                    .contains(CONSOLE_URL + "/ui/plans\n", name + "-211/plans/1", name + "-0/plans/2")
                    .doesNotContain(name + "-212", name + "-0/plans/1");
        });
    }

    @Test
    void aDefaultRouteSendsAWaitAtOnceAndTheRestOfTheDayInOneDigest() {
        putJson("/on-call", Map.of("addresses", List.of("duty-" + address)));
        saveRoute("", Map.of("channel", "email", "to", List.of(address, "on-call")));
        Instant noon = clock.instant().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(36));
        record("hold.set", "wave:" + name, Map.of("reason", "stocktaking", "until", ""));
        record("plan.commented", "cluster:" + name, Map.of("revision", 1, "comment", "too fast"));
        record(
                "action.waiting",
                name,
                Map.of("wait", name, "run", RunId.random().toString(), "reason", "disk full"));
        await().atMost(Duration.ofMinutes(1)).until(() -> !collector.collectNextPage(noon));

        deliverAfter(Duration.between(clock.instant(), noon).plusHours(19));
        assertThat(MAIL.listMails(address))
                .singleElement()
                .satisfies(mail -> assertThat(mail.body()).contains("disk full").doesNotContain("stocktaking"));

        deliverAfter(Duration.between(clock.instant(), noon).plusHours(21));
        assertThat(MAIL.listMails(address)).hasSize(2).last().satisfies(mail -> assertThat(mail.body())
                .contains("stocktaking", "too fast"));
        assertThat(MAIL.listMails("duty-" + address)).hasSize(1);
    }

    @Test
    void anEmailWhoseSenderDiedIsRepeatedUnchangedWithTheSameMessageId() {
        saveMailRoute("plan.commented");
        record("plan.commented", "cluster:" + name, Map.of("revision", 1, "comment", "first"));
        collectAll();
        Destination destination = new Destination(name, address);
        Instant start = clock.instant().plus(DIGEST_DELAY);

        // One sender dies before it has sent the message, and the next one before it has recorded the result.
        MessageLedger.Claim unsent = ledger.claimNextMessage(destination, start).orElseThrow();
        assertThat(ledger.claimNextMessage(destination, start.plusSeconds(89)))
                .as("during the lease")
                .isEmpty();
        sender.send(ledger.claimNextMessage(destination, start.plusSeconds(91))
                .orElseThrow()
                .message());
        record("plan.commented", "cluster:" + name, Map.of("revision", 1, "comment", "second"));
        deliverAfter(Duration.ofMinutes(30));
        ledger.settleClaim(unsent, new WebhookAnswer.Failed(Optional.empty(), "woke up late"), start);
        deliverAfter(Duration.ofHours(1));

        List<ReceivedMail> mails = MAIL.listMails(address);
        assertThat(mails).hasSize(3);
        assertThat(mails.get(0).header("message-id"))
                .containsExactly("<" + unsent.message().id() + "@convoy.invalid>");
        assertThat(mails.get(1).header("message-id")).isEqualTo(mails.get(0).header("message-id"));
        assertThat(mails.get(1).body()).isEqualTo(mails.get(0).body()).contains("first");
        assertThat(mails.get(2).body()).contains("second").doesNotContain("first");
        assertThat(mails.get(2).header("message-id")).isNotEqualTo(mails.get(0).header("message-id"));
    }

    @Test
    void aTriggerWhoseSenderDiedIsRepeatedWithTheSameDedupKeyBeforeItsResolution() throws IOException {
        savePagerDutyRoute();
        Map<String, String> details = Map.of("wait", name, "run", RunId.random().toString(), "reason", "why");
        inTransaction(() -> {
            audit.record(ANN, "gate.waiting", name, details);
            audit.record(ANN, "wait.ended", name, details);
            return true;
        });
        collectAll();

        sender.send(ledger.claimNextMessage(new Destination(name, ""), clock.instant())
                .orElseThrow()
                .message());
        deliverAfter(Duration.ofMinutes(30));

        assertThat(listPagerDutyEvents())
                .extracting(event -> event.getString("event_action") + " " + event.getString("dedup_key"))
                .containsExactly(
                        "trigger convoy/wait/" + name, "trigger convoy/wait/" + name, "resolve convoy/wait/" + name);
    }

    @Test
    void anOperatorsTextAddsNoHeaderAndNoRecipient() {
        saveMailRoute("hold.set");
        String injection = "\r\nBcc: eve-" + address + "\r\n.\r\nRCPT TO:<eve-" + address + ">\0";
        record("hold.set", "wave:a\r\nX-Forged: 1", Map.of("reason", "<script>" + injection, "until", ""));

        deliverAfter(Duration.ofMinutes(1));

        ReceivedMail mail = MAIL.awaitMail(address, any -> true);
        assertThat(mail.subject()).isEqualTo("Hold on wave a X-Forged: 1");
        assertThat(mail.headers()).doesNotContainKeys("bcc", "x-forged");
        assertThat(mail.body()).contains("<script> Bcc: eve-");
        assertThat(MAIL.listMails("eve-" + address)).isEmpty();
    }

    @Test
    void aFailedMessageIsReportedAndKeptUntilTheReceiverTakesIt() throws IOException {
        saveChatRoute("slack", "plan.commented");
        chatStatus.set(500);
        record("plan.commented", "cluster:" + name, Map.of("revision", 1, "comment", "text"));

        deliverAfter(DIGEST_DELAY);
        assertThat(findReport().problem()).contains("it answered 500");
        assertThat(get("/api/v1/today").asString()).contains(name + "-slack").doesNotContain("s3cret");

        chatStatus.set(200);
        given().post("/api/v1/notification-routes/" + name + "-slack/retry")
                .then()
                .statusCode(200);
        await().atMost(Duration.ofMinutes(1)).until(() -> {
            dispatcher.dispatch();
            return findReport().waiting() == 0;
        });

        assertThat(listChatBodies()).hasSize(2).containsOnly(listChatBodies().get(0));
        assertThat(findReport().problem()).isEmpty();
    }

    @Test
    void aNoticeWithoutAnAddressIsReportedUntilItIsDiscarded() {
        saveRoute("", Map.of("channel", "email", "to", List.of("on-call"), "events", List.of("hold.set")));
        record("hold.set", "program", Map.of("reason", "why", "until", ""));
        collectAll();

        assertThat(findReport())
                .returns(1L, RouteReport::unroutable)
                .returns(Optional.of("the on-call rota is empty"), RouteReport::problem);
        given().post("/api/v1/notification-routes/" + name + "/discard").then().statusCode(200);
        assertThat(findReport().problem()).isEmpty();

        ledger.deleteOldNotices(clock.instant().plus(Duration.ofDays(29)));
        assertThat(routes.listNotices(Long.MAX_VALUE, 1).get(0).state()).isEqualTo(NoticeState.WITHDRAWN);
        ledger.deleteOldNotices(clock.instant().plus(Duration.ofDays(31)));
        assertThat(routes.listNotices(Long.MAX_VALUE, 100))
                .noneMatch(notice -> notice.route().equals(name));
    }

    @Test
    void waitingNoticesForOperatorsAreNotHandedToACustomer() throws IOException {
        saveChatRoute("slack", "plan.commented");
        record("plan.commented", "cluster:" + name, Map.of("revision", 1, "comment", "internal"));
        collectAll();

        given().contentType(ContentType.JSON)
                .body(Map.of("channel", "slack", "secret", "env:ACME_HOOK", "select", "customer=acme"))
                .put("/api/v1/notification-routes/" + name + "-slack")
                .then()
                .statusCode(409);
    }

    @Test
    void aRouteIsSetUpAndTestedInTheConsole() {
        postForm(
                "/routes",
                Map.of("name", name, "channel", "email", "to", address + ", on-call", "events", "hold.set"),
                303);
        postForm("/routes", Map.of("name", name, "channel", "email", "to", "owner", "events", "hold.set"), 422);
        assertThat(postForm("/routes/" + name + "/test", Map.of(), 409)).contains("the on-call rota is empty");
        postForm("/on-call", Map.of("addresses", "duty-" + address, "start", "2027-01-04T09:00", "shift", "7 d"), 303);
        postForm("/routes/" + name + "/test", Map.of(), 303);

        assertThat(MAIL.listMails("duty-" + address))
                .extracting(ReceivedMail::subject)
                .containsExactly("Test message from Convoy");
        assertThat(get("/ui/notifications?edit=" + name).asString())
                .contains("Edit route " + name, address + ", on-call", "duty-" + address);
        postForm("/routes/" + name + "/deletion", Map.of(), 303);
        assertThat(routes.listReports()).noneMatch(route -> route.name().equals(name));
    }

    @Test
    void aTestOfPagerDutyLeavesNoIncidentAndSendsNoOtherSecret() throws IOException {
        savePagerDutyRoute();
        String testPath = "/api/v1/notification-routes/" + name + "/test";

        assertThat(given().post(testPath).jsonPath().getBoolean("items[0].ok")).isTrue();
        assertThat(listPagerDutyEvents())
                .extracting(event -> event.getString("event_action"))
                .containsExactly("trigger", "resolve");

        Files.writeString(secrets.resolve("key"), "cassandra:" + name);
        assertThat(given().post(testPath).asString())
                .contains("does not hold a routing key")
                .doesNotContain("cassandra:");
        assertThat(PAGERDUTY.received()).noneMatch(request -> request.text().contains("cassandra:"));
    }

    @Test
    void aTestReportsASelectorThatMatchesNoCluster() {
        saveRoute("", Map.of("channel", "email", "to", List.of(address), "select", "customer=" + name));

        JsonPath results =
                given().post("/api/v1/notification-routes/" + name + "/test").jsonPath();

        assertThat(results.getList("items.ok")).containsExactly(true, false);
        assertThat(results.getString("items[1].detail")).contains("no cluster matches");
    }

    @Test
    void aMisspelledSelectorKeyIsRefusedInsteadOfSelectingEveryCluster() {
        given().contentType(ContentType.JSON)
                .body(Map.of("channel", "email", "to", List.of(address), "selct", "customer=acme"))
                .put("/api/v1/notification-routes/" + name)
                .then()
                .statusCode(400);
    }

    private ClusterName importGatedCluster() {
        given().body("""
                apiVersion: convoy/v1
                kind: Inventory
                fleet: %1$s
                clusters:
                  - name: %1$s
                    kind: kafka
                    version: 3.9.2
                    owner: {contact: "Ann <%2$s>"}
                    labels: {pretend: PT0S, pretend-gate: "Ready für <b>more</b>?"}
                    datacenters: [{name: old, provider: lab, region: loopback, racks: [{name: r1, nodes: 3}]}]
                    target: {strategy: stand-in}
                """.formatted(name, address).getBytes(StandardCharsets.UTF_8))
                .contentType(ContentType.BINARY)
                .post("/api/v1/inventory/imports?format=yaml")
                .then()
                .statusCode(200);
        return new ClusterName(name);
    }

    private void saveMailRoute(String event) {
        saveRoute("", Map.of("channel", "email", "to", List.of(address), "events", List.of(event)));
    }

    private void saveChatRoute(String channel, String event) throws IOException {
        Path url = Files.writeString(secrets.resolve(channel), chat.url() + "/s3cret");
        saveRoute(channel, Map.of("channel", channel, "secret", "file:" + url, "events", List.of(event)));
    }

    private void savePagerDutyRoute() throws IOException {
        saveRoute(
                "",
                Map.of(
                        "channel",
                        "pagerduty",
                        "secret",
                        "file:" + Files.writeString(secrets.resolve("key"), routingKey)));
    }

    private void saveRoute(String suffix, Map<String, ?> route) {
        putJson("/notification-routes/" + name + (suffix.isEmpty() ? "" : "-" + suffix), route);
    }

    private static void putJson(String path, Map<String, ?> body) {
        given().contentType(ContentType.JSON)
                .body(body)
                .put("/api/v1" + path)
                .then()
                .statusCode(200);
    }

    private static String postForm(String path, Map<String, String> fields, int status) {
        return given().redirects()
                .follow(false)
                .header("Sec-Fetch-Site", "same-origin")
                .formParams(fields)
                .post("/ui/notifications" + path)
                .then()
                .statusCode(status)
                .extract()
                .asString();
    }

    private void record(String action, String subject, Map<String, ?> details) {
        QuarkusTransaction.requiringNew().run(() -> audit.record(ANN, action, subject, details));
    }

    private void collectAll() {
        await().pollDelay(Duration.ZERO)
                .atMost(Duration.ofMinutes(1))
                .until(() -> !collector.collectNextPage(clock.instant()));
    }

    /** Sends what is due after the given time. */
    private void deliverAfter(Duration delay) {
        collectAll();
        sendDueMessages(Clock.offset(clock, delay));
        // On a busy machine, an SMTP exchange sometimes stalls until GreenMail ends it. Convoy then repeats the
        // message.
        if (routes.listReports().stream()
                .flatMap(route -> route.problem().stream())
                .anyMatch(problem -> problem.contains("421 Service"))) {
            sendDueMessages(Clock.offset(clock, delay.plusSeconds(10)));
        }
    }

    private void sendDueMessages(Clock later) {
        ledger.listDueDestinations(later.instant())
                .forEach(destination -> dispatcher.sendDueMessages(destination, later));
    }

    private void deliverUntil(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(2)).until(() -> {
            waits.recordChanges();
            deliverAfter(Duration.ofSeconds(10));
            return condition.call();
        });
    }

    private RouteReport findReport() {
        return routes.listReports().stream()
                .filter(route -> route.name().startsWith(name))
                .findFirst()
                .orElseThrow();
    }

    private List<String> listChatBodies() {
        return chat.received().stream()
                .map(FakeWebhookReceiver.ReceivedRequest::text)
                .filter(body -> body.contains(name))
                .toList();
    }

    /** Returns this test's events. Runs that other tests left behind may cause incidents too. */
    private List<JsonPath> listPagerDutyEvents() {
        List<JsonPath> events = PAGERDUTY.received().stream()
                .map(request -> JsonPath.from(request.text()))
                .filter(event -> routingKey.equals(event.getString("routing_key")))
                .toList();
        Set<String> ownKeys = events.stream()
                .filter(event -> List.of(name, "convoy").contains(String.valueOf(event.getString("payload?.source"))))
                .map(event -> event.getString("dedup_key"))
                .collect(Collectors.toSet());
        return events.stream()
                .filter(event -> ownKeys.contains(event.getString("dedup_key")))
                .toList();
    }

    private List<JsonPath> listAuditDetails(String action) {
        return audit.listEntries(0, 100, Optional.of(name)).stream()
                .filter(entry -> entry.act().act().equals(action))
                .map(entry -> JsonPath.from(entry.act().details()))
                .toList();
    }
}
