package io.convoy.migration.webhook.subscriptions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.convoy.PostgresForTests;
import io.convoy.ShiftedClock;
import io.convoy.audit.log.AuditLog;
import io.convoy.common.base.Actor;
import io.convoy.common.base.RunId;
import io.convoy.common.base.SecretReference;
import io.convoy.migration.webhook.delivery.Delivery;
import io.convoy.migration.webhook.delivery.DeliveryStore;
import io.convoy.migration.webhook.delivery.FakeWebhookReceiver;
import io.convoy.migration.webhook.delivery.FakeWebhookReceiver.Reply;
import io.convoy.migration.webhook.delivery.HookDeliverer;
import io.convoy.migration.webhook.delivery.HookEvent;
import io.convoy.migration.webhook.delivery.HookReceiver;
import io.convoy.migration.webhook.delivery.HookSender;
import io.convoy.migration.webhook.delivery.WebhookAnswer;
import io.convoy.migration.webhook.delivery.WebhookAnswerParser;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class SubscriberDeliveryTest {

    private static final Actor ANN = new Actor("ann");

    @Inject
    SubscriberLedger book;

    @Inject
    SubscriberBacklogReader backlogs;

    @Inject
    EventSender sender;

    @Inject
    HookDeliverer caller;

    @Inject
    HookSender post;

    @Inject
    DeliveryStore log;

    @Inject
    DataSource database;

    @Inject
    AuditLog audit;

    @Inject
    ShiftedClock clock;

    @TempDir
    Path secrets;

    private final String cluster = "told-" + UUID.randomUUID();
    private final RunId run = RunId.random();
    private volatile int status = 200;
    private final FakeWebhookReceiver automation = new FakeWebhookReceiver(message -> Reply.of(status));
    private HookSubscription subscription;

    @BeforeEach
    void subscribe() throws IOException {
        Path url = Files.writeString(secrets.resolve("url"), automation.url() + "/events");
        subscription = new HookSubscription(
                new SecretReference("file:" + url), List.of("run.*", "wave.paused"), Optional.empty());
        act("run.paused");
        sender.deliverDueEvents(subscription);
    }

    @AfterEach
    void stop() {
        clock.reset();
        automation.close();
    }

    @Test
    void aSubscriberGetsTheSelectedEventsInOrderFromItsSubscriptionOnwards() {
        act("run.started");
        act("step.done");
        act("schema-freeze.requested");
        act("wave.paused");
        act("step.done.last");

        sender.deliverDueEvents(subscription);
        sender.deliverDueEvents(subscription);

        assertThat(types())
                .containsExactly("io.convoy.run.started", "io.convoy.wave.paused", "io.convoy.run.succeeded");
        assertThat(received().stream().map(message -> message.header("webhook-id")))
                .doesNotHaveDuplicates();
        JsonNode delivered = json(received().get(0));
        assertThat(delivered.path("subject").asText()).isEqualTo(cluster);
        assertThat(delivered.path("data").path("actor").asText()).isEqualTo("ann");
        assertThat(delivered.path("data").path("details").path("run").asText()).isEqualTo(run.toString());
    }

    @Test
    void eventsForPeopleReachOnlyTheSubscriptionsThatSelectThem() {
        List<String> actions = List.of(
                "gate.waiting",
                "action.waiting",
                "wait.ended",
                "plan.made",
                "plan.commented",
                "hold.set",
                "hold.removed",
                "cutover.upcoming",
                "forecast.slipped");
        actions.forEach(this::act);
        sender.deliverDueEvents(
                new HookSubscription(subscription.url(), List.of("run.*", "step.*", "wave.*"), Optional.empty()));
        assertThat(received()).isEmpty();

        actions.forEach(this::act);
        sender.deliverDueEvents(new HookSubscription(subscription.url(), List.of("*"), Optional.empty()));

        assertThat(types())
                .containsExactlyElementsOf(actions.stream()
                        .map(action -> "io.convoy." + action.replace("plan.made", "plan.needs-review"))
                        .toList());
    }

    @Test
    void anUncommittedEventIsNeverDelivered() {
        QuarkusTransaction.begin();
        audit.record(ANN, "run.started", cluster, Map.of("run", run.toString()));
        QuarkusTransaction.rollback();

        sender.deliverDueEvents(subscription);

        assertThat(received()).isEmpty();
    }

    @Test
    void aRejectedEventIsRedeliveredAndBlocksTheNextOne() {
        status = 500;
        act("run.started");
        act("wave.paused");

        sender.deliverDueEvents(subscription);
        sender.deliverDueEvents(subscription);

        assertThat(types()).containsExactly("io.convoy.run.started");
        SubscriberReport behind = report();
        assertThat(behind.backlog()).isEqualTo(2);
        assertThat(behind.attempts()).isEqualTo(1);
        assertThat(behind.reason()).isEqualTo("it answered 500");

        status = 202;
        clock.advance(RedeliveryPolicy.BACKOFF.initialDelay().plusMillis(1));
        sender.deliverDueEvents(subscription);

        assertThat(types()).containsExactly("io.convoy.run.started", "io.convoy.run.started", "io.convoy.wave.paused");
        assertThat(id(1)).isEqualTo(id(0));
        assertThat(report().backlog()).isZero();
        assertThat(report().reason()).isEmpty();
    }

    @Test
    void anEventIsRedeliveredWithTheSameIdAfterACrash() {
        act("run.started");
        SubscriberLedger.Claim claim = book.claimNextDelivery(subscription).orElseThrow();
        caller.deliver(subscription.receiver(), claim.events().get(0), WebhookAnswerParser::parseAcknowledgement);

        sender.deliverDueEvents(subscription);
        assertThat(received()).as("the other may still be at it").hasSize(1);

        clock.advance(Duration.ofMinutes(1));
        sender.deliverDueEvents(subscription);

        assertThat(received()).hasSize(2);
        assertThat(id(1)).isEqualTo(id(0));
        assertThat(book.settleClaim(claim, new WebhookAnswer.Failed(Optional.empty(), "woke up late")))
                .as("an instance that lost its claim changes nothing")
                .isFalse();
        assertThat(report().backlog()).isZero();
    }

    @Test
    void aDeliveryWhoseResultWasLostStaysOpenAndTheNextOneIsMarkedAsTheSecond() {
        HookEvent event = new HookEvent(
                cluster, "io.convoy.test", cluster, Optional.empty(), Optional.of(run), Optional.empty(), Map.of());
        HookDeliverer mortal = new HookDeliverer(post, new LogThatDies(), clock);

        assertThatThrownBy(
                        () -> mortal.deliver(subscription.receiver(), event, WebhookAnswerParser::parseAcknowledgement))
                .isInstanceOf(IllegalStateException.class);
        caller.deliver(subscription.receiver(), event, WebhookAnswerParser::parseAcknowledgement);

        assertThat(automation.received()).hasSize(2);
        List<Delivery> sent = log.listByRun(run, Long.MAX_VALUE, 10);
        assertThat(sent).extracting(Delivery::attempt).containsExactly(2, 1);
        assertThat(sent.get(1).result()).isEmpty();
        assertThat(sent.get(0).result().orElseThrow().verdict()).isEqualTo(Delivery.DeliveryVerdict.AGREED);
        assertThat(log.listByRun(run, sent.get(0).number(), 10)).containsExactly(sent.get(1));
    }

    /** Its process ends between the answer and its record. */
    private final class LogThatDies extends DeliveryStore {

        LogThatDies() {
            super(database);
        }

        @Override
        public Delivery recordStart(HookReceiver receiver, HookEvent event, Instant now) {
            return log.recordStart(receiver, event, now);
        }

        @Override
        public void recordResult(Delivery begun, Delivery.DeliveryResult end) {
            throw new IllegalStateException("killed");
        }
    }

    private void act(String act) {
        QuarkusTransaction.requiringNew()
                .run(() -> audit.record(ANN, act, cluster, Map.of("run", run.toString(), "step", "first")));
    }

    private SubscriberReport report() {
        return backlogs.createReport(subscription);
    }

    /** But for what other tests may have left behind in the audit log. */
    private List<FakeWebhookReceiver.ReceivedRequest> received() {
        return automation.received().stream()
                .filter(message -> json(message).path("subject").asText().equals(cluster))
                .toList();
    }

    private List<String> types() {
        return received().stream()
                .map(message -> json(message).path("type").asText())
                .toList();
    }

    private String id(int index) {
        return received().get(index).header("webhook-id");
    }

    private static JsonNode json(FakeWebhookReceiver.ReceivedRequest message) {
        try {
            return new ObjectMapper().readTree(message.text());
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
