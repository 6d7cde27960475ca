package io.convoy.api.status;

import io.convoy.api.http.Authentication;
import io.convoy.api.http.KnownVersion;
import io.convoy.base.ClusterName;
import io.convoy.identity.roles.Permission;
import io.convoy.nodestatus.ClusterStatus;
import io.convoy.nodestatus.NodeStatusService;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Handles conditional and long-poll status requests before they reach the REST framework. It answers 304 immediately,
 * or sends the status as soon as it changes. A waiting client costs only its connection and response object.
 *
 * <p>All other requests, including invalid ones, continue to {@link StatusResource}.
 */
@ApplicationScoped
class UnchangedStatus {

    /** The priority that runs this filter right after the gate that rejects malformed requests. */
    private static final int SECOND = 900;

    private static final String BEFORE_NAME = "/api/v1/clusters/";
    private static final String AFTER_NAME = "/status";

    private final NodeStatusService statuses;
    private final StatusAnswers answers;
    private final Authentication authentication;
    private final EventLoops loops = new EventLoops();

    UnchangedStatus(NodeStatusService statuses, StatusAnswers answers, Authentication authentication) {
        this.statuses = statuses;
        this.answers = answers;
        this.authentication = authentication;
    }

    void install(@Observes Filters filters) {
        filters.register(this::answer, SECOND);
    }

    private void answer(RoutingContext context) {
        HttpServerRequest request = context.request();
        Optional<ClusterStatus> known = asked(request).flatMap(statuses::findCached);
        if (known.isEmpty()) {
            context.next();
            return;
        }
        String tags = request.getHeader(HttpHeaders.IF_NONE_MATCH);
        String query = request.query();
        if (query == null) {
            atOnce(context, known.get(), tags);
        } else {
            afterAWait(context, known.get().cluster(), tags == null ? LongPoll.of(query) : Optional.empty());
        }
    }

    /** Returns the cluster if the request is a GET for its status as JSON. */
    private static Optional<ClusterName> asked(HttpServerRequest request) {
        String path = request.path();
        if (path == null || !path.startsWith(BEFORE_NAME) || !path.endsWith(AFTER_NAME)) {
            return Optional.empty();
        }
        int end = path.length() - AFTER_NAME.length();
        return Optional.of(path.substring(Math.min(BEFORE_NAME.length(), end), end))
                .filter(name -> request.method().equals(HttpMethod.GET)
                        && ClusterName.isValid(name)
                        && takesJson(request.getHeader(HttpHeaders.ACCEPT)))
                .map(ClusterName::new);
    }

    private static boolean takesJson(@Nullable String accept) {
        return accept == null || accept.equals("*/*") || accept.equals("application/json");
    }

    private void atOnce(RoutingContext context, ClusterStatus status, @Nullable String tags) {
        if (tags != null
                && KnownVersion.isUnchanged(tags, status)
                && authentication.allowsAtOnce(context.request(), Permission.STATUS_READ)) {
            answers.unchanged(context.response(), status);
        } else {
            context.next();
        }
    }

    private void afterAWait(RoutingContext context, ClusterName cluster, Optional<LongPoll> poll) {
        if (poll.isEmpty()) {
            context.next();
        } else if (authentication.allowsAtOnce(context.request(), Permission.STATUS_READ)) {
            hold(context, cluster, poll.get());
        } else {
            context.vertx()
                    .executeBlocking(
                            () -> authentication.allows(context.request(), Permission.STATUS_READ, cluster), false)
                    .onFailure(context::fail)
                    .onSuccess(allowed -> {
                        if (allowed) {
                            hold(context, cluster, poll.get());
                        } else {
                            context.next();
                        }
                    });
        }
    }

    private void hold(RoutingContext context, ClusterName cluster, LongPoll poll) {
        HeldPoll held = new HeldPoll(context.response(), answers, loops.current());
        Runnable leave = statuses.addListener(cluster, poll.since(), poll.longest(), held);
        context.response().closeHandler(gone -> leave.run());
    }
}
