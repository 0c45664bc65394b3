package io.pgbaton.gateway.http;

import io.pgbaton.events.Envelope;
import io.pgbaton.gateway.access.Login;
import io.pgbaton.gateway.events.EventBuffer;
import io.pgbaton.gateway.events.ReadPosition;
import io.pgbaton.gateway.events.TopicReader;
import io.pgbaton.gateway.problem.Problem;
import io.pgbaton.operations.access.AccessRole;
import io.pgbaton.operations.eventtext.CloudEventLine;
import io.pgbaton.operations.eventtext.EventPage;
import io.smallrye.mutiny.Multi;
import io.vertx.ext.web.RoutingContext;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.sse.OutboundSseEvent;
import jakarta.ws.rs.sse.Sse;
import java.util.function.Predicate;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** {@code GET /api/v1/events}: lists the buffered events, and streams new ones as they arrive. */
@Path("/api/v1/events")
@Tag(name = "events")
public class EventsResource {

    private final TopicReader events;
    private final StreamLimiter streamLimiter;

    EventsResource(TopicReader events, StreamLimiter streamLimiter) {
        this.events = events;
        this.streamLimiter = streamLimiter;
    }

    @GET
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(summary = "List the buffered events, oldest first, each as a CloudEvent in JSON")
    @APIResponse(responseCode = "200", description = "The events, and the position after them")
    @APIResponse(responseCode = "503", description = "Kafka is unreachable")
    public EventPage list(
            @Parameter(description = "Return only the events of this cluster")
                    @QueryParam("cluster")
                    @Nullable String cluster,
            @Parameter(description = "The earliest time, in ISO 8601") @QueryParam("since")
                    @Nullable String since,
            @Parameter(description = "The field next of the previous response") @QueryParam("after")
                    @Nullable String after,
            @Context RoutingContext http) {
        Predicate<Envelope> selected = selection(cluster, Login.of(http));
        EventBuffer.Batch batch =
                events.memory()
                        .read(after == null ? null : position(after), QueryValues.since(since));
        if (!events.isReachable()) {
            throw new Problem(
                    503,
                    "Kafka is unreachable",
                    "Kafka is unreachable from the gateway; start it, or correct kafka.bootstrap.servers (pgbaton status does not need it)");
        }
        return new EventPage(
                batch.events().stream().filter(selected).map(CloudEventLine::tree).toList(),
                batch.next().toString(),
                batch.incomplete());
    }

    @GET
    @Path("stream")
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
            @Context Sse sse,
            @Context RoutingContext http) {
        Login login = Login.of(http);
        EventBuffer buffer = events.memory();
        EventBuffer.Reading reading =
                last == null
                        ? buffer.subscribeFromNow()
                        : buffer.subscribeFrom(position(last.strip()));
        return streamLimiter.admit(
                new EventStream(reading, selection(cluster, login), login.valid(), sse).events());
    }

    private static Predicate<Envelope> selection(@Nullable String cluster, Login login) {
        if (cluster != null) {
            login.require(AccessRole.VIEWER, cluster);
        }
        return event ->
                login.sees(event.data().cluster())
                        && (cluster == null || cluster.equals(event.data().cluster()));
    }

    private static ReadPosition position(String id) {
        try {
            return ReadPosition.parse(id);
        } catch (IllegalArgumentException e) {
            throw new Problem(
                    400,
                    "Last-Event-ID or after is not a valid position",
                    "Send the position exactly as it was received, or omit it.");
        }
    }
}
