package io.convoy.ui.live;

import io.convoy.api.http.Needs;
import io.convoy.identity.roles.Permission;
import io.smallrye.common.annotation.Blocking;
import io.smallrye.mutiny.Multi;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.sse.OutboundSseEvent;
import jakarta.ws.rs.sse.Sse;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Notifies open pages of changes through server-sent events. The events carry no content; a page reloads itself with
 * its user's permissions.
 */
@Path("/ui/live")
@Blocking
class LiveResource {

    private final Beats beats;

    LiveResource(Beats beats) {
        this.beats = beats;
    }

    /**
     * Sends a {@code news} event for each change, and an {@code alive} event every few seconds.
     *
     * @param since the change token with which the page was rendered
     * @param last the last token that the page received, if it is reconnecting
     */
    @GET
    @Needs(value = Permission.ME_READ, anywhere = true)
    @Produces(MediaType.SERVER_SENT_EVENTS)
    @Operation(hidden = true)
    public Multi<OutboundSseEvent> live(
            @QueryParam("since") @Nullable String since,
            @HeaderParam("Last-Event-ID") @Nullable String last,
            @Context Sse sse) {
        String known = last != null && !last.isEmpty() ? last : String.valueOf(since);
        return beats.after(known).map(beat -> sse.newEventBuilder()
                .id(beat.pulse())
                .name(beat.news() ? "news" : "alive")
                .data(beat.pulse())
                .build());
    }
}
