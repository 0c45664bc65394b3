package io.pgbaton.monitor;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.pgbaton.events.EventCodec;
import io.smallrye.common.annotation.NonBlocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code GET /observations}: the latest observation of every node and pool, in the same
 * format as the events, and etcd's health. It is used by operators and by coordinators.
 */
@Path("/observations")
public class ObservationsResource {

    private final MonitorService monitor;

    ObservationsResource(MonitorService monitor) {
        this.monitor = monitor;
    }

    /**
     * Returns the latest observations of all clusters, or of one.
     *
     * @param after the {@code news} counter of an earlier response; if given, the response waits
     *     until the counter changes, for at most 2 s
     * @param changed whether a response that has waited is limited to the clusters that changed
     * @param coordinator the name of the coordinator that polls
     * @param busy those of that coordinator's clusters that are not idle
     * @param turns whether its other clusters wait for their turn
     * @param since the {@code sequence} of that coordinator's previous response, or 0; if given,
     *     the response may be limited to its clusters, and omit what it has of the idle ones
     */
    @GET
    @NonBlocking
    @Produces(MediaType.APPLICATION_JSON)
    public CompletionStage<byte[]> newest(
            @QueryParam("cluster") @Nullable String cluster,
            @QueryParam("after") @Nullable Long after,
            @QueryParam("changed") boolean changed,
            @QueryParam("coordinator") @Nullable String coordinator,
            @QueryParam("busy") List<String> busy,
            @QueryParam("turns") boolean turns,
            @QueryParam("since") @Nullable Long since) {
        if (coordinator != null) {
            monitor.recordPoll(coordinator, Set.copyOf(busy), turns);
            if (since != null) {
                return CompletableFuture.completedFuture(
                        json(monitor.storedSince(coordinator, Set.copyOf(busy), since)));
            }
        }
        if (after == null) {
            return CompletableFuture.completedFuture(json(monitor.newest(cluster)));
        }
        return monitor.whenChanged(after)
                .thenApply(_ ->
                        json(
                                changed && cluster == null
                                        ? monitor.changedSince(after)
                                        : monitor.newest(cluster)));
    }

    private static byte[] json(Observations.Newest newest) {
        try {
            return EventCodec.json().writeValueAsBytes(newest);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
