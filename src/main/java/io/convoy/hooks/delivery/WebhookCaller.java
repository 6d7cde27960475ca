package io.convoy.hooks.delivery;

import jakarta.enterprise.context.ApplicationScoped;

/** Asks a customer's webhook whether a step may proceed. */
@ApplicationScoped
public class WebhookCaller {

    private final HookCaller caller;

    WebhookCaller(HookCaller caller) {
        this.caller = caller;
    }

    /** Calls the webhook once. Returns within {@code convoy.hooks.webhook-timeout}. */
    public WebhookAnswer call(HookReceiver receiver, WebhookCall call) {
        return caller.tell(receiver, call.event(), AnswerReader::read);
    }
}
