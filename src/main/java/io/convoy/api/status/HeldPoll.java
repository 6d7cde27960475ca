package io.convoy.api.status;

import io.convoy.nodestatus.ClusterStatus;
import io.convoy.nodestatus.StatusListener;
import io.vertx.core.http.HttpServerResponse;

/**
 * Completes a long-poll request when the cluster's status changes. It holds minimal state, because thousands of clients
 * may be waiting.
 */
final class HeldPoll implements StatusListener {

    private final HttpServerResponse response;
    private final StatusAnswers answers;
    private final EventLoops.Loop loop;

    HeldPoll(HttpServerResponse response, StatusAnswers answers, EventLoops.Loop loop) {
        this.response = response;
        this.answers = answers;
        this.loop = loop;
    }

    @Override
    public void tell(ClusterStatus status) {
        loop.run(() -> answers.send(response, status));
    }

    @Override
    public void fail(Throwable why) {
        loop.run(() -> StatusAnswers.away(response));
    }
}
