package io.convoy.api.status;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.convoy.api.http.KnownVersion;
import io.convoy.nodestatus.ClusterStatus;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.jspecify.annotations.Nullable;

/**
 * Writes a cluster's status as an HTTP response. A status for which thousands of clients wait is serialized only once.
 */
@Singleton
class StatusAnswers {

    private static final String AWAY = """
            {"type":"urn:convoy:problem:service-unavailable","title":"Service Unavailable","status":503,\
            "detail":"Convoy's database does not work, see GET /q/health/ready"}""";

    private final ObjectMapper json;
    private volatile Written last = new Written(null, new byte[0], Buffer.buffer());

    StatusAnswers(ObjectMapper json) {
        this.json = json;
    }

    @SuppressWarnings("ArrayRecordComponent")
    private record Written(@Nullable ClusterStatus status, byte[] text, Buffer shared) {

        static Written of(ClusterStatus status, byte[] text) {
            return new Written(status, text, Buffer.buffer(text));
        }
    }

    Response of(ClusterStatus status, KnownVersion known) {
        return known.isUnchanged(status)
                ? unchanged(status)
                : tagged(Response.ok(written(status).text(), MediaType.APPLICATION_JSON_TYPE), status);
    }

    private static Response unchanged(ClusterStatus status) {
        return tagged(Response.notModified(), status);
    }

    /** Sends 304 directly on a Vert.x response, for a request that bypasses the REST framework. */
    void unchanged(HttpServerResponse response, ClusterStatus status) {
        tag(response, status).setStatusCode(304).end();
    }

    /** Sends the status to a long-polling client, unless the client has disconnected. */
    void send(HttpServerResponse response, ClusterStatus status) {
        if (!response.closed()) {
            tag(response, status)
                    .putHeader(HttpHeaders.CONTENT_TYPE, MediaType.APPLICATION_JSON)
                    .end(written(status).shared());
        }
    }

    /** Sends 503 to a long-polling client after the database has become unavailable. */
    static void away(HttpServerResponse response) {
        if (!response.closed()) {
            response.setStatusCode(503)
                    .putHeader(HttpHeaders.RETRY_AFTER, "5")
                    .putHeader(HttpHeaders.CONTENT_TYPE, "application/problem+json")
                    .end(AWAY);
        }
    }

    private static HttpServerResponse tag(HttpServerResponse response, ClusterStatus status) {
        return response.putHeader(HttpHeaders.ETAG, KnownVersion.tag(status))
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-cache");
    }

    private static Response tagged(Response.ResponseBuilder response, ClusterStatus status) {
        return response.header(HttpHeaders.ETAG, KnownVersion.tag(status))
                .header(HttpHeaders.CACHE_CONTROL, "no-cache")
                .build();
    }

    /**
     * Serializes the status or reuses the last result. Comparing by identity is enough, because all waiting clients
     * receive the same instance.
     */
    @SuppressWarnings("ReferenceEquality")
    private Written written(ClusterStatus status) {
        Written written = last;
        if (written.status() != status) {
            written = Written.of(status, write(status));
            last = written;
        }
        return written;
    }

    private byte[] write(ClusterStatus status) {
        try {
            return json.writeValueAsBytes(ClusterStatusBody.of(status));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("A status could not be serialized as JSON", e);
        }
    }
}
