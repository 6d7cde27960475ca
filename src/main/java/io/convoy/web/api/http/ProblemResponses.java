package io.convoy.web.api.http;

import io.convoy.common.base.Problem;
import io.convoy.common.base.Refusal;
import io.convoy.identity.roles.Permission;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds RFC 9457 problem responses. */
public final class ProblemResponses {

    static final String MEDIA_TYPE = "application/problem+json";

    private ProblemResponses() {}

    public static Response of(Refusal refusal, String path) {
        Response.ResponseBuilder response =
                createBuilder(statusOf(refusal.kind()), refusal.detail(), path, refusal.problems());
        refusal.retryAfter()
                .ifPresent(delay -> response.header(HttpHeaders.RETRY_AFTER, Math.max(1, delay.toSeconds())));
        return response.build();
    }

    static Response of(int status, String detail, String path) {
        return createBuilder(status, detail, path, List.of()).build();
    }

    static Response of(int status, String detail, String path, List<Problem> problems) {
        return createBuilder(status, detail, path, problems).build();
    }

    static Response of(MissingPermissionException exception, String path) {
        Permission missingPermission = exception.missingPermission();
        return createBuilder(403, String.valueOf(exception.getMessage()), path, missingPermission.word(), List.of())
                .build();
    }

    private static Response.ResponseBuilder createBuilder(
            int status, String detail, String path, List<Problem> problems) {
        return createBuilder(status, detail, path, null, problems);
    }

    private static Response.ResponseBuilder createBuilder(
            int status, String detail, String path, @Nullable String missingPermission, List<Problem> problems) {
        String title = titleOf(status);
        String typeName = title.toLowerCase(Locale.ROOT).replaceAll("[^a-z]+", "-");
        return Response.status(status, title)
                .type(MEDIA_TYPE)
                .entity(new ProblemBody(
                        "urn:convoy:problem:" + typeName, title, status, detail, path, missingPermission, problems));
    }

    private static String titleOf(int status) {
        return switch (status) {
            case 413 -> "Content Too Large";
            case 422 -> "Unprocessable Content";
            case 423 -> "Locked";
            default ->
                Optional.ofNullable(Response.Status.fromStatusCode(status))
                        .map(Response.Status::getReasonPhrase)
                        .orElse("Status " + status);
        };
    }

    private static int statusOf(Refusal.Kind kind) {
        return switch (kind) {
            case NOT_FOUND -> 404;
            case CONFLICT -> 409;
            case TOO_LARGE -> 413;
            case INVALID -> 422;
            case LOCKED -> 423;
            case CHANGED -> 412;
            case UNCONDITIONAL -> 428;
        };
    }
}
