package io.pgbaton.check;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A server together with its place in the cluster's replication topology.
 *
 * @param name the name used in the report
 * @param stream the stream that it receives; null if no queried server streams to it
 * @param possible the streams that may be its own; several if they cannot be distinguished
 * @param behind its lag behind the primary in bytes; null if no chain of streams connects it to the
 *     primary
 */
record Server(
        String name,
        ServerSnapshot snapshot,
        Streams.@Nullable Flow stream,
        List<Streams.Flow> possible,
        @Nullable Long behind) {

    /**
     * Returns whether the given WAL sender of the upstream server may be streaming to this server.
     */
    boolean mayStreamFrom(ServerSnapshot upstream, ServerSnapshot.Sender sender) {
        return possible.stream()
                .anyMatch(flow ->
                        flow.upstream().id().equals(upstream.id())
                                && flow.sender().pid() == sender.pid());
    }

    /** Returns whether this server is known to be a synchronous standby of its upstream. */
    boolean synchronous() {
        return stream != null
                && !stream.upstream().commits().commitsAsynchronously()
                && possible.stream().allMatch(flow -> flow.sender().acknowledges());
    }

    boolean streamsFrom(Server upstream) {
        return stream != null && stream.upstream().id().equals(upstream.snapshot().id());
    }

    /** Returns whether this server streams from the primary or from the given standby. */
    boolean streamsFromPrimaryOr(Server standby) {
        return streamsFrom(standby) || (stream != null && !stream.upstream().standby());
    }
}
