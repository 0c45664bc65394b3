package io.pgbaton.gateway.http;

import io.pgbaton.gateway.events.EventMemory;
import io.pgbaton.gateway.events.ReadPosition;
import io.pgbaton.gateway.events.TopicReader;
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
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** {@code GET /api/v1/events/stream}: streams events as they arrive. */
@Path("/api/v1/events/stream")
@Tag(name = "events")
public class EventsResource {

    private final TopicReader events;
    private final StreamFollowers followers;

    EventsResource(TopicReader events, StreamFollowers followers) {
        this.events = events;
        this.followers = followers;
    }

    @GET
    @Produces(MediaType.SERVER_SENT_EVENTS)
    @Operation(
            summary = "Events as they come, each a CloudEvent in its JSON form",
            description =
                    "Goes on after the event whose id is given as Last-Event-ID, also where another"
                            + " gateway sent it; without one it begins now. An event named missed"
                            + " says that some are too old to be sent.")
    @APIResponse(
            responseCode = "200",
            description = "Server-sent events",
            content = @Content(schema = @Schema(type = SchemaType.STRING)))
    public Multi<OutboundSseEvent> stream(
            @Parameter(description = "Of this cluster only") @QueryParam("cluster")
                    @Nullable String cluster,
            @HeaderParam("Last-Event-ID") @Nullable String last,
            @Context Sse sse) {
        EventMemory memory = events.memory();
        EventMemory.Reading reading =
                last == null ? memory.fromNow() : memory.from(position(last.strip()));
        return followers.admit(new EventStream(reading, cluster, sse).events());
    }

    private static ReadPosition position(String id) {
        try {
            return ReadPosition.parse(id);
        } catch (IllegalArgumentException e) {
            throw new Problem(
                    400,
                    "Last-Event-ID is no id of this stream",
                    "Send the id of the last event as it came, or leave the header out.");
        }
    }
}
