package io.convoy.web.api.status;

import io.convoy.identity.roles.Permission;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.nodestatus.ClusterStatus;
import io.convoy.migration.nodestatus.NodeStatusService;
import io.convoy.web.api.http.ClientStatusVersions;
import io.convoy.web.api.http.RequiresPermission;
import io.convoy.web.api.inventory.ClusterLookup;
import io.smallrye.common.annotation.Blocking;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.sse.OutboundSseEvent;
import jakarta.ws.rs.sse.Sse;
import java.time.Duration;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Serves the status of a cluster's nodes to customers' automation, by polling, long polling or server-sent events. */
@Path("/api/v1/clusters/{name}/status")
@Tag(name = "For automation")
class StatusResource {

    private final ClusterLookup clusters;
    private final NodeStatusService statuses;
    private final StatusResponseWriter responseWriter;

    StatusResource(ClusterLookup clusters, NodeStatusService statuses, StatusResponseWriter responseWriter) {
        this.clusters = clusters;
        this.statuses = statuses;
        this.responseWriter = responseWriter;
    }

    @GET
    @RequiresPermission(Permission.STATUS_READ)
    @Produces(MediaType.APPLICATION_JSON)
    @Blocking
    @Operation(
            summary = "Get the status of every node in the cluster",
            description = "To long-poll, set `since` to the last version that you received and `wait` to a timeout"
                    + " (such as `30s` or `PT30S`, at most `PT2M`). The response is sent as soon as the version"
                    + " differs from `since`, or when the timeout expires. If Convoy has no recent information about"
                    + " a node, the node is not reported as available, and schema changes are not allowed.")
    @APIResponse(
            responseCode = "200",
            description = "The response is a `ClusterStatusBody`. Its `version` is also the ETag.",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = ClusterStatusBody.class)))
    @APIResponse(
            responseCode = "304",
            description = "Nothing has changed since the version whose ETag was sent in `If-None-Match`.")
    @APIResponse(responseCode = "404", description = "No such cluster")
    public Uni<Response> getStatus(
            @PathParam("name") String name,
            @QueryParam("wait") @Nullable String wait,
            @QueryParam("since") @Nullable String since,
            @HeaderParam(HttpHeaders.IF_NONE_MATCH) @Nullable String ifNoneMatch) {
        Duration timeout =
                Optional.ofNullable(wait).map(LongPollQuery::parseTimeout).orElse(Duration.ZERO);
        ClientStatusVersions clientVersions = ClientStatusVersions.of(since, ifNoneMatch);
        Cluster cluster = clusters.requireCluster(name).cluster();
        return statuses.awaitChange(cluster, clientVersions.newestKnownVersion(), timeout)
                .map(status -> responseWriter.toResponse(status, clientVersions));
    }

    @GET
    @RequiresPermission(Permission.STATUS_READ)
    @Produces("text/event-stream;qs=0.5")
    @Blocking
    @Operation(
            summary = "Stream the cluster's status as server-sent events: one immediately, one for each new"
                    + " version, and one every `ttlSeconds` seconds")
    public Multi<OutboundSseEvent> streamStatus(@PathParam("name") String name, @Context Sse sse) {
        Cluster cluster = clusters.requireCluster(name).cluster();
        return statuses.streamChanges(cluster).map(status -> toEvent(status, sse));
    }

    private static OutboundSseEvent toEvent(ClusterStatus status, Sse sse) {
        return sse.newEventBuilder()
                .id(String.valueOf(status.version()))
                .name("status")
                .mediaType(MediaType.APPLICATION_JSON_TYPE)
                .data(ClusterStatusBody.class, ClusterStatusBody.of(status))
                .build();
    }
}
