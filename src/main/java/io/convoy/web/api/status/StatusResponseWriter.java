package io.convoy.web.api.status;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.convoy.common.base.Refusal;
import io.convoy.migration.nodestatus.ClusterStatus;
import io.convoy.migration.schema.permits.SchemaPermission;
import io.convoy.web.api.http.ClientStatusVersions;
import io.convoy.web.api.http.ProblemResponses;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

/**
 * Writes a cluster's status as an HTTP response. A status for which thousands of clients wait is serialized only once.
 */
@Singleton
class StatusResponseWriter {

    private static final String DATABASE_UNAVAILABLE_BODY = """
            {"type":"urn:convoy:problem:service-unavailable","title":"Service Unavailable","status":503,\
            "detail":"Convoy's database does not work, see GET /q/health/ready"}""";

    private final ObjectMapper mapper;

    /** Weak keys are compared by identity, which is enough because all clients get the status cache's instance. */
    private final Cache<ClusterStatus, byte[]> bodies = Caffeine.newBuilder()
            .executor(Runnable::run)
            .weakKeys()
            .maximumSize(1_000)
            .build();

    StatusResponseWriter(ObjectMapper mapper) {
        this.mapper = mapper;
    }

    Response toResponse(ClusterStatus status, ClientStatusVersions clientVersions) {
        return clientVersions.isUnchanged(status)
                ? toNotModifiedResponse(status)
                : buildWithCacheHeaders(Response.ok(serializeCached(status), MediaType.APPLICATION_JSON_TYPE), status);
    }

    private static Response toNotModifiedResponse(ClusterStatus status) {
        return buildWithCacheHeaders(Response.notModified(), status);
    }

    /** Sends 304 directly on a Vert.x response, for a request that bypasses the REST framework. */
    void sendNotModified(HttpServerResponse response, ClusterStatus status) {
        addCacheHeaders(response, status).setStatusCode(304).end();
    }

    /** Sends the status, unless the client has disconnected. */
    void sendStatus(HttpServerResponse response, ClusterStatus status) {
        if (!response.closed()) {
            addCacheHeaders(response, status)
                    .putHeader(HttpHeaders.CONTENT_TYPE, MediaType.APPLICATION_JSON)
                    .end(Buffer.buffer(serializeCached(status)));
        }
    }

    /** Sends what {@link SchemaChangesResource} would. */
    void sendSchemaChanges(RoutingContext context, ClusterStatus status) {
        SchemaPermission permission = status.schemaChanges();
        HttpServerResponse response = context.response();
        if (permission.allowed()) {
            response.putHeader(HttpHeaders.CONTENT_TYPE, "application/json;charset=UTF-8")
                    .end(Buffer.buffer(serialize(SchemaChangesBody.of(status))));
        } else {
            Response problem = ProblemResponses.of(
                    Refusal.locked(permission.reason(), permission.retryAfter()),
                    context.request().path());
            problem.getStringHeaders().forEach(response::putHeader);
            response.setStatusCode(problem.getStatus()).end(Buffer.buffer(serialize(problem.getEntity())));
        }
    }

    /** Sends 503 after the database has become unavailable. */
    static void sendDatabaseUnavailable(HttpServerResponse response) {
        if (!response.closed()) {
            response.setStatusCode(503)
                    .putHeader(HttpHeaders.RETRY_AFTER, "5")
                    .putHeader(HttpHeaders.CONTENT_TYPE, "application/problem+json")
                    .end(DATABASE_UNAVAILABLE_BODY);
        }
    }

    private static HttpServerResponse addCacheHeaders(HttpServerResponse response, ClusterStatus status) {
        return response.putHeader(HttpHeaders.ETAG, ClientStatusVersions.toEtag(status))
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-cache");
    }

    private static Response buildWithCacheHeaders(Response.ResponseBuilder response, ClusterStatus status) {
        return response.header(HttpHeaders.ETAG, ClientStatusVersions.toEtag(status))
                .header(HttpHeaders.CACHE_CONTROL, "no-cache")
                .build();
    }

    private byte[] serializeCached(ClusterStatus status) {
        return bodies.get(status, key -> serialize(ClusterStatusBody.of(key)));
    }

    private byte[] serialize(Object body) {
        try {
            return mapper.writeValueAsBytes(body);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("A status could not be serialized as JSON", e);
        }
    }
}
