package io.convoy.migration.execution.applications;

import io.convoy.common.base.DaemonThreads;
import io.convoy.inventory.applications.Application;
import io.convoy.inventory.applications.ApplicationCatalog;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.webhook.delivery.HookEvent;
import io.convoy.migration.webhook.delivery.HookReceiver;
import io.convoy.migration.webhook.delivery.WebhookAnswer;
import io.convoy.migration.webhook.delivery.WebhookCaller;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/**
 * Puts the open questions of a step to the applications' webhooks. Each call has its own thread, and a later poll collects
 * its reply, so that a slow webhook delays no other application. If a reply is lost in a crash, or another instance polls
 * next, the call is repeated with the same message id.
 */
@Singleton
class ApplicationWebhooks {

    private static final Duration REPLY_POLL_INTERVAL = Duration.ofMillis(500);

    /** No poll collects the reply to a question that the owner has answered meanwhile. */
    private static final Duration REPLY_RETENTION = Duration.ofMinutes(10);

    private record PendingCall(int question, Instant startedAt, CompletableFuture<WebhookAnswer> reply) {}

    private final ApplicationCatalog catalog;
    private final BiFunction<HookReceiver, HookEvent, CompletableFuture<WebhookAnswer>> sender;
    private final Map<String, PendingCall> latestCalls = new ConcurrentHashMap<>();

    @Inject
    ApplicationWebhooks(ApplicationCatalog catalog, WebhookCaller caller) {
        this(
                catalog,
                (receiver, event) -> CompletableFuture.supplyAsync(
                        () -> caller.send(receiver, event), call -> DaemonThreads.named("application-webhook")
                                .newThread(call)
                                .start()));
    }

    ApplicationWebhooks(
            ApplicationCatalog catalog, BiFunction<HookReceiver, HookEvent, CompletableFuture<WebhookAnswer>> sender) {
        this.catalog = catalog;
        this.sender = sender;
    }

    /** Returns the outcome with an earlier next poll, and without its request to people if only webhooks have work to do. */
    Outcome callWebhooks(Outcome.NeedsOperator outcome, Position position, StepContext context) {
        List<ApplicationStatus> statuses = ApplicationStatus.listOfStep(context);
        List<ApplicationStatus> asked = statuses.stream()
                .filter(status -> status.findOpenQuestion().isPresent())
                .toList();
        if (asked.isEmpty()) {
            return outcome;
        }
        latestCalls
                .values()
                .removeIf(call -> call.startedAt().plus(REPLY_RETENTION).isBefore(context.now()));
        Map<String, HookReceiver> receivers = findReceivers(position, context);
        List<Duration> delays = new ArrayList<>(List.of(outcome.checkAgainAfter()));
        boolean needsPeople = !ApplicationCutover.listTasks(statuses, context)
                        .containsAll(outcome.request().instructions())
                || outcome.request().need() != OperatorRequest.Need.ACTION;
        for (ApplicationStatus status : asked) {
            HookReceiver receiver = receivers.get(status.application());
            if (receiver == null || !status.question().orElseThrow().callsWebhook()) {
                needsPeople = true;
            } else {
                if (!context.windDown().isOnlyWatching()) {
                    pollWebhook(status, receiver, context).ifPresent(delays::add);
                }
                needsPeople |= WebhookProgress.find(context.notes(), status)
                        .filter(WebhookProgress::needsOwner)
                        .isPresent();
            }
        }
        return needsPeople
                ? outcome.withDelay(Collections.min(delays))
                : new Outcome.Waiting(outcome.progress(), Collections.min(delays));
    }

    /** The cluster's own cutover webhook moves the clients that no application claims. */
    private Map<String, HookReceiver> findReceivers(Position position, StepContext context) {
        Map<String, HookReceiver> receivers = new HashMap<>();
        catalog.listFor(context.cluster().name()).forEach(application -> application
                .webhook()
                .ifPresent(hook -> receivers.put(application.name(), new HookReceiver(hook.url(), hook.secret()))));
        context.cluster()
                .target()
                .flatMap(MigrationTarget::cutover)
                .flatMap(MigrationTarget.Cutover::webhook)
                .ifPresent(hook ->
                        receivers.put(Application.UNCLAIMED_PRODUCERS, new HookReceiver(hook.url(), hook.secret())));
        if (position.findCurrentStep().orElse(null) instanceof GeneralStep.Webhook step) {
            receivers.put(Application.UNCLAIMED, new HookReceiver(step.url(), step.secret()));
        }
        return receivers;
    }

    /** Starts a call that is due, or collects its reply. Returns when to poll again, or empty after a refusal. */
    private Optional<Duration> pollWebhook(ApplicationStatus status, HookReceiver receiver, StepContext context) {
        Optional<WebhookProgress> stored = WebhookProgress.find(context.notes(), status);
        if (stored.isEmpty()) {
            // The question is stored first, so that a crash cannot leave a webhook acting on one that Convoy has
            // forgotten.
            new WebhookProgress(status.questionCount(), 0, Optional.of(context.now()), "The webhook is being called")
                    .saveTo(context.notes(), status.application());
            return Optional.of(Duration.ZERO);
        }
        WebhookProgress progress = stored.get();
        if (progress.nextCall().filter(due -> !due.isAfter(context.now())).isPresent()) {
            // A call for an earlier question must end first, or a late stop could undo the start that follows it.
            String key = context.run() + "/" + status.application();
            int question = status.questionCount();
            PendingCall call = latestCalls.compute(
                    key,
                    (unused, latest) -> latest != null
                                    && (latest.question() == question
                                            || !latest.reply().isDone())
                            ? latest
                            : new PendingCall(
                                    question, context.now(), sender.apply(receiver, toRequest(status, context))));
            if (call.question() != question || !call.reply().isDone()) {
                return Optional.of(REPLY_POLL_INTERVAL);
            }
            latestCalls.remove(key);
            WebhookAnswer answer = call.reply().join();
            progress = progress.after(answer, context.now());
            if (answer instanceof WebhookAnswer.Agreed) {
                ApplicationCutover.of(context, status.application()).answer(progress.result(), "webhook");
                return Optional.of(Duration.ZERO);
            }
            progress.saveTo(context.notes(), status.application());
        }
        return progress.nextCall().map(due -> Duration.between(context.now(), due));
    }

    private static HookEvent toRequest(ApplicationStatus status, StepContext context) {
        ApplicationQuestion question = status.question().orElseThrow();
        return context.toWebhookCall(question.text())
                .toApplicationEvent(
                        status.application(),
                        question.number(),
                        question.action().name().toLowerCase(Locale.ROOT));
    }
}
