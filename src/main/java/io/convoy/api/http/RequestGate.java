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

/** Refuses requests that cannot be answered before any work is done for them, metrics, health and console included. */
@ApplicationScoped
class RequestGate {

    /** Before everything else that looks at requests. */
    private static final int FIRST = 1_000;

    /** They would forge lines in the log, and PostgreSQL cannot store the first of them. */
    private static final Pattern CONTROL = Pattern.compile("%[01][0-9a-fA-F]|%7[fF]");

    /** Whose end nobody has noticed by then keeps no other from being read. */
    private static final long LONGEST_READING = Duration.ofMinutes(5).toNanos();

    private static final String FIGURES = "/q/metrics";

    private final Authentication authentication;
    private final ServedForms forms;

    /** When the large body began that is being read, as the machine's counter; 0 for none. */
    private final AtomicLong large = new AtomicLong();

    RequestGate(Authentication authentication, ServedForms forms) {
        this.forms = forms;
        this.authentication = authentication;
    }

    /** Why a request gets no other answer than this. */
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

    /** A route whose JSON body is optional needs no content type from a caller that sends no body, such as {@code curl -X POST}. */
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

    /** Each may take two fifths of the memory. */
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

    /** Figures are counted over all tenants. */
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
        // HTTP/2 has no such header.
        return host == null && request.authority() != null ? request.authority().toString() : host;
    }

    /** Old load balancers ask for the health of an address without naming it; browsers always name a host. */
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
            // A wildcard alone is what some clients send for */*.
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
