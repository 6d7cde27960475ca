package io.convoy.web.api.status;

import io.convoy.common.base.ClusterName;
import io.convoy.common.database.DatabaseFailure;
import io.convoy.migration.nodestatus.ClusterStatus;
import io.convoy.migration.nodestatus.NodeStatusService;
import io.convoy.web.api.http.Authentication;
import io.convoy.web.api.http.ClientStatusVersions;
import io.convoy.web.api.http.PollAccess;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.core.Context;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.ws.rs.core.HttpHeaders;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Answers the polls of a cluster's status and of {@code schema-changes} before they reach the REST framework. A waiting
 * client costs only its connection and response object.
 *
 * <p>Unusual, invalid and unauthorised requests continue to {@link StatusResource} and {@link SchemaChangesResource}.
 */
@ApplicationScoped
class StatusFastPathFilter {

    private static final Logger LOG = Logger.getLogger(StatusFastPathFilter.class);

    /** The priority that runs this filter right after {@code RequestGate}, the filter that rejects malformed requests. */
    private static final int FILTER_PRIORITY = 900;

    private static final Pattern PATH = Pattern.compile("/api/v1/clusters/([^/]+)/(status|schema-changes)");

    private final PollService polls;
    private final PollAccess access;
    private final NodeStatusService statuses;
    private final StatusResponseWriter responseWriter;
    private final Authentication authentication;
    private final EventLoopBatchers batchers = new EventLoopBatchers();

    StatusFastPathFilter(
            PollService polls,
            PollAccess access,
            NodeStatusService statuses,
            StatusResponseWriter responseWriter,
            Authentication authentication) {
        this.polls = polls;
        this.access = access;
        this.statuses = statuses;
        this.responseWriter = responseWriter;
        this.authentication = authentication;
    }

    void registerFilter(@Observes Filters filters) {
        filters.register(this::handleRequest, FILTER_PRIORITY);
    }

    private void handleRequest(RoutingContext context) {
        HttpServerRequest request = context.request();
        Matcher path = PATH.matcher(String.valueOf(request.path()));
        boolean isPoll = path.matches()
                && request.method().equals(HttpMethod.GET)
                && ClusterName.isValid(path.group(1))
                && acceptsJson(request.getHeader(HttpHeaders.ACCEPT));
        Optional<PollAccess.Caller> caller = isPoll ? access.findCaller(context) : Optional.empty();
        if (caller.isEmpty()) {
            context.next();
        } else if (path.group(2).equals("status")) {
            handleStatus(context, caller.get(), new ClusterName(path.group(1)));
        } else if (request.query() == null) {
            respond(
                    context,
                    polls.checkSchemaChanges(caller.get(), new ClusterName(path.group(1))),
                    answer -> responseWriter.sendSchemaChanges(context, answer.status()));
        } else {
            context.next();
        }
    }

    private static boolean acceptsJson(@Nullable String accept) {
        return accept == null
                || accept.equals("*/*")
                || accept.equals("application/json")
                || accept.startsWith("application/json,");
    }

    private void handleStatus(RoutingContext context, PollAccess.Caller caller, ClusterName cluster) {
        String ifNoneMatch = context.request().getHeader(HttpHeaders.IF_NONE_MATCH);
        String query = context.request().query();
        if (query == null) {
            respond(
                    context,
                    polls.readStatus(caller, cluster),
                    answer -> sendStatus(context.response(), answer.status(), ifNoneMatch));
        } else {
            LongPollQuery.tryParse(query)
                    .filter(poll -> ifNoneMatch == null)
                    .ifPresentOrElse(
                            poll -> respond(
                                    context,
                                    polls.readStatus(caller, cluster),
                                    answer -> awaitChange(context, answer, poll)),
                            context::next);
        }
    }

    private void sendStatus(HttpServerResponse response, ClusterStatus status, @Nullable String ifNoneMatch) {
        if (ifNoneMatch != null && ClientStatusVersions.isUnchanged(ifNoneMatch, status)) {
            responseWriter.sendNotModified(response, status);
        } else {
            // Quarkus presets this header to prevent compression.
            response.headers().remove(HttpHeaders.CONTENT_ENCODING);
            responseWriter.sendStatus(response, status);
        }
    }

    private static void respond(
            RoutingContext context,
            CompletableFuture<Optional<PollService.Answer>> pending,
            Consumer<PollService.Answer> sender) {
        Context eventLoop = context.vertx().getOrCreateContext();
        var unused = pending.whenComplete((answer, failure) -> eventLoop.runOnContext(ignored -> {
            if (context.response().closed()) {
                return;
            }
            if (failure == null) {
                answer.ifPresentOrElse(sender, context::next);
            } else if (DatabaseFailure.findIn(failure).isPresent()) {
                StatusResponseWriter.sendDatabaseUnavailable(context.response());
            } else {
                LOG.debug("A poll failed; its REST resource repeats it and reports any error", failure);
                context.next();
            }
        }));
    }

    private void awaitChange(RoutingContext context, PollService.Answer answer, LongPollQuery poll) {
        authentication.watchResponse(context, answer.holder().grants());
        LongPollListener listener =
                new LongPollListener(context.response(), responseWriter, batchers.forCurrentThread());
        Runnable unsubscribe =
                statuses.addListener(answer.status().cluster(), poll.knownVersion(), poll.timeout(), listener);
        context.response().closeHandler(ignored -> unsubscribe.run());
    }
}
