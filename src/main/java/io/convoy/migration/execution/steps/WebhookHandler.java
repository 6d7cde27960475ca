package io.convoy.migration.execution.steps;

import io.convoy.common.base.ClusterName;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.GeneralStep.Webhook;
import io.convoy.migration.webhook.delivery.HookReceiver;
import io.convoy.migration.webhook.delivery.WebhookAnswer;
import io.convoy.migration.webhook.delivery.WebhookCall;
import io.convoy.migration.webhook.delivery.WebhookCaller;
import jakarta.inject.Singleton;
import java.time.Duration;

/** Calls the customer's webhook until it approves the step. */
@Singleton
class WebhookHandler implements StepHandler<Webhook, WebhookHandler.DeferralCount> {

    private static final Duration DEFAULT_POLL_INTERVAL = Duration.ofSeconds(10);

    private final WebhookCaller caller;

    /**
     * The number of times the webhook has answered "not yet". Storing this count makes each such answer count as
     * progress, because the handler's stored state changes. Progress resets the step's failure count, so occasional
     * failures during a long wait do not exhaust its attempts.
     */
    record DeferralCount(int times) {}

    WebhookHandler(WebhookCaller caller) {
        this.caller = caller;
    }

    @Override
    public Outcome advance(Webhook step, StepContext context, StepMemory<DeferralCount> memory) {
        WebhookCall call = context.toWebhookCall(step.purpose());
        WebhookAnswer answer = caller.call(new HookReceiver(step.url(), step.secret()), call);
        if (answer instanceof WebhookAnswer.NotYet) {
            memory.set(new DeferralCount(memory.get().map(DeferralCount::times).orElse(0) + 1));
        }
        return toOutcome("The webhook " + step.url(), answer, context.cluster().name());
    }

    /**
     * Converts the webhook's answer to the step's outcome. The outcome omits the response text, which is kept in the
     * delivery log that only administrators can read.
     */
    private static Outcome toOutcome(String webhookLabel, WebhookAnswer answer, ClusterName cluster) {
        if (answer instanceof WebhookAnswer.Agreed agreed) {
            return Outcome.done(webhookLabel + " agreed (" + agreed.status() + ")");
        }
        if (answer instanceof WebhookAnswer.NotYet notYet) {
            return Outcome.waiting(
                    webhookLabel + " says not yet (" + notYet.status() + ")",
                    notYet.retryAfter().orElse(DEFAULT_POLL_INTERVAL));
        }
        if (answer instanceof WebhookAnswer.Refused refused) {
            return Outcome.giveUp(webhookLabel + " refused (" + refused.status() + "); 'convoy status " + cluster
                    + "' tells administrators why");
        }
        return Outcome.retry(webhookLabel + ": " + ((WebhookAnswer.Failed) answer).reason());
    }
}
