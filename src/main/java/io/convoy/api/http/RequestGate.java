package io.convoy.api.http;

import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.ws.rs.core.MediaType;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Rejects invalid requests before any work is done for them. It covers all routes, including metrics, health checks and
 * the console.
 */
@ApplicationScoped
class RequestGate {

    /** The priority that makes this filter run before all others. */
    private static final int FIRST = 1_000;

    /** Matches percent-encoded control characters. They could forge log lines, and PostgreSQL cannot store U+0000. */
    private static final Pattern CONTROL = Pattern.compile("%[01][0-9a-fA-F]|%7[fF]");

    /** The time after which a large body no longer blocks others, in case the end of its request was missed. */
    private static final long LONGEST_READING = Duration.ofMinutes(5).toNanos();

    private static final String FIGURES = "/q/metrics";

    private final Authentication authentication;
    private final ServedForms forms;

    /** The {@link System#nanoTime} at which the current large body was admitted, or 0 if none is being read. */
    private final AtomicLong large = new AtomicLong();

    RequestGate(Authentication authentication, ServedForms forms) {
        this.forms = forms;
        this.authentication = authentication;
    }

    /** The status and text of the response with which the gate rejects a request. */
    record Objection(int status, String title, String detail) {}

    void install(@Observes Filters filters) {
        filters.register(this::check, FIRST);
    }

    private void check(RoutingContext context) {
        HttpServerRequest request = context.request();
        String authority = authority(request);
        acceptAbsentBody(context);
        Optional<Objection> objection = objection(request.uri(), request.getHeader("Accept"), authority)
                .or(() -> BodyLimit.objection(
                        context.normalizedPath(),
                        request.getHeader("Content-Length"),
                        request.getHeader("Transfer-Encoding")))
                .or(() -> authentication.isConfigured() ? Optional.empty() : foreign(authority));
        if (objection.isPresent()) {
            answer(context, objection.get());
        } else if (authentication.isConfigured() && context.normalizedPath().startsWith(FIGURES)) {
            letIn(context, request.getHeader("Authorization"));
        } else if (BodyLimit.isLarge(request.getHeader("Content-Length"), request.getHeader("Transfer-Encoding"))) {
            oneByOne(context);
        } else {
            context.next();
        }
    }

    /**
     * Sets the JSON content type on a POST without a body, such as {@code curl -X POST}, so that routes with an
     * optional JSON body accept it.
     */
    private void acceptAbsentBody(RoutingContext context) {
        HttpServerRequest request = context.request();
        String length = request.getHeader("Content-Length");
        boolean hasBody = length == null ? request.getHeader("Transfer-Encoding") != null : !length.equals("0");
        if (!hasBody
                && request.method().name().equals("POST")
                && context.normalizedPath().startsWith("/api/")
                && forms.read(context.normalizedPath(), "POST").equals(MediaType.APPLICATION_JSON)) {
            request.headers().set("Content-Type", MediaType.APPLICATION_JSON);
        }
    }

    /** Admits one large body at a time, because each may take two fifths of the memory. Others get 503. */
    private void oneByOne(RoutingContext context) {
        long now = System.nanoTime() | 1;
        long other = large.get();
        if ((other == 0 || now - other > LONGEST_READING) && large.compareAndSet(other, now)) {
            context.addEndHandler(ended -> large.compareAndSet(now, 0));
            context.next();
        } else {
            context.response().putHeader("Retry-After", "5");
            answer(
                    context,
                    new Objection(
                            503, "Service Unavailable", "Convoy is reading another large file: try again in a moment"));
        }
    }

    /** Requires a token that may read the whole fleet, because metrics cover all tenants. */
    private void letIn(RoutingContext context, @Nullable String authorization) {
        context.vertx()
                .executeBlocking(() -> authentication.seesFleet(authorization))
                .onFailure(context::fail)
                .onSuccess(seen -> {
                    if (seen) {
                        context.next();
                    } else {
                        answer(
                                context,
                                new Objection(
                                        401,
                                        "Unauthorized",
                                        "Send 'Authorization: Bearer' with a token that may see the whole fleet"));
                    }
                });
    }

    private static @Nullable String authority(HttpServerRequest request) {
        String host = request.getHeader("Host");
        // HTTP/2 has no Host header.
        return host == null && request.authority() != null ? request.authority().toString() : host;
    }

    /**
     * Rejects an authority that is not a loopback name. A missing one is allowed: old load balancers omit it in health
     * checks, while browsers always send it.
     */
    private static Optional<Objection> foreign(@Nullable String authority) {
        return authority == null || Loopback.isNamed(authority)
                ? Optional.empty()
                : Optional.of(new Objection(
                        403, "Forbidden", "Without a tokens file Convoy answers only requests from this machine"));
    }

    static Optional<Objection> objection(String uri, @Nullable String accept, @Nullable String authority) {
        if (CONTROL.matcher(uri).find()) {
            return Optional.of(malformed("The address holds a control character, such as the end of a line"));
        }
        if (authority == null && uri.startsWith("/api/")) {
            return Optional.of(malformed("The request names no host: send the header Host"));
        }
        return accept == null || isReadable(accept)
                ? Optional.empty()
                : Optional.of(
                        malformed("The header Accept cannot be read: write media types such as application/json"));
    }

    private static Objection malformed(String detail) {
        return new Objection(400, "Bad Request", detail);
    }

    private static boolean isReadable(String accept) {
        try {
            // Some clients send a lone * to accept every media type.
            return Arrays.stream(accept.split(","))
                    .map(String::strip)
                    .filter(type -> !type.startsWith("*;") && !type.equals("*"))
                    .map(MediaType::valueOf)
                    .noneMatch(type ->
                            type.getSubtype().isEmpty() || type.getType().isEmpty());
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static void answer(RoutingContext context, Objection objection) {
        context.response()
                .setStatusCode(objection.status())
                .putHeader("Content-Type", Problems.MEDIA_TYPE)
                .end(new JsonObject()
                        .put(
                                "type",
                                "urn:convoy:problem:"
                                        + objection
                                                .title()
                                                .toLowerCase(Locale.ROOT)
                                                .replace(' ', '-'))
                        .put("title", objection.title())
                        .put("status", objection.status())
                        .put("detail", objection.detail())
                        .encode());
    }
}
