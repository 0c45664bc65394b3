package io.pgbaton.gateway.http;

import io.pgbaton.gateway.events.EventBuffer;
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
    private final StreamLimiter followers;

    EventsResource(TopicReader events, StreamLimiter followers) {
        this.events = events;
        this.followers = followers;
    }

    @GET
    @Produces(MediaType.SERVER_SENT_EVENTS)
    @Operation(
            summary = "Stream events as they occur, each as a CloudEvent in JSON",
            description =
                    "Resumes after the event whose ID is given in Last-Event-ID, even if another"
                            + " gateway sent it. Without that header, the stream starts with the next event. An event named missed"
                            + " indicates that older events are no longer available.")
    @APIResponse(
            responseCode = "200",
            description = "Server-sent events",
            content = @Content(schema = @Schema(type = SchemaType.STRING)))
    public Multi<OutboundSseEvent> stream(
            @Parameter(description = "Send only the events of this cluster") @QueryParam("cluster")
                    @Nullable String cluster,
            @HeaderParam("Last-Event-ID") @Nullable String last,
            @Context Sse sse) {
        EventBuffer memory = events.memory();
        EventBuffer.Reading reading =
                last == null
                        ? memory.subscribeFromNow()
                        : memory.subscribeFrom(position(last.strip()));
        return followers.admit(new EventStream(reading, cluster, sse).events());
    }

    private static ReadPosition position(String id) {
        try {
            return ReadPosition.parse(id);
        } catch (IllegalArgumentException e) {
            throw new Problem(
                    400,
                    "Last-Event-ID is not a valid ID for this stream",
                    "Send the ID of the last event exactly as it was received, or omit the header.");
        }
    }
}
