package io.pgbaton.gateway.http;

import io.pgbaton.cluster.store.Json;
import io.pgbaton.gateway.GatewayService;
import io.pgbaton.gateway.access.Login;
import io.smallrye.mutiny.Multi;
import io.vertx.ext.web.RoutingContext;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.sse.OutboundSseEvent;
import jakarta.ws.rs.sse.Sse;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/**
 * {@code GET /api/v1/watch}: streams the web page's data. Each message is complete, so a client
 * never needs to resume.
 */
@Path("/api/v1/watch")
@Tag(name = "page")
public class WatchResource {

    private final GatewayService service;
    private final StreamLimiter streamLimiter;

    WatchResource(GatewayService service, StreamLimiter streamLimiter) {
        this.service = service;
        this.streamLimiter = streamLimiter;
    }

    @GET
    @Produces(MediaType.SERVER_SENT_EVENTS)
    @Operation(
            summary = "Stream all data that the web page shows, whenever it changes",
            description =
                    "Intended only for this gateway's own web page. The format may change between versions.")
    @APIResponse(
            responseCode = "200",
            description = "Server-sent events",
            content = @Content(schema = @Schema(type = SchemaType.STRING)))
    public Multi<OutboundSseEvent> watch(@Context Sse sse, @Context RoutingContext http) {
        Login login = Login.of(http);
        return streamLimiter.admit(
                service.page()
                        .subscribe()
                        .select()
                        .first(_ -> login.valid().getAsBoolean())
                        .map(update ->
                                login.seesAll()
                                        ? update.json()
                                        : Json.write(update.page().restrictedTo(login::sees)))
                        .map(json -> sse.newEventBuilder().data(json).build()));
    }
}
