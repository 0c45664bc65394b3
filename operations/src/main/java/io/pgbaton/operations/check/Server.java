package io.pgbaton.operations.check;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A server in its place in the cluster.
 *
 * @param name what people call it
 * @param stream null: no server that was queried streams to it
 * @param possible the streams that may be its own: several if they cannot be distinguished
 * @param behind the bytes that it lacks of the primary's; null: no stream leads from there to it
 */
record Server(
        String name,
        Sight sight,
        Streams.@Nullable Flow stream,
        List<Streams.Flow> possible,
        @Nullable Long behind) {

    /** Whether this may be its own stream from that server. */
    boolean mayHave(Sight upstream, Sight.Sender sender) {
        return possible.stream()
                .anyMatch(
                        flow ->
                                flow.upstream().id().equals(upstream.id())
                                        && flow.sender().pid() == sender.pid());
    }

    /** Whether its upstream's commits are known to wait for it. */
    boolean synchronous() {
        return stream != null
                && !stream.upstream().commits().alone()
                && possible.stream().allMatch(flow -> flow.sender().acknowledges());
    }

    boolean streamsFrom(Server upstream) {
        return stream != null && stream.upstream().id().equals(upstream.sight().id());
    }

    /** Whether it streams from the primary, or from this standby. */
    boolean streamsFromPrimaryOr(Server standby) {
        return streamsFrom(standby) || (stream != null && !stream.upstream().standby());
    }
}
