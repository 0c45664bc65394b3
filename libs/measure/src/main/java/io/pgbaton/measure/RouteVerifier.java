package io.pgbaton.measure;

import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Verifies that the clients' endpoint routes to the primary that the health-monitors observe. */
final class RouteVerifier {

    private final String cluster;
    private final ClientEndpoint endpoint;
    private final NodeDialer dialer;
    private final Pace pace;
    private final Waits waits;
    private @Nullable String synchronousCommit;

    RouteVerifier(
            String cluster, ClientEndpoint endpoint, NodeDialer dialer, Pace pace, Waits waits) {
        this.cluster = cluster;
        this.endpoint = endpoint;
        this.dialer = dialer;
        this.pace = pace;
        this.waits = waits;
    }

    /**
     * Returns {@code synchronous_commit} in the latest session that read the table; null if none
     * has.
     */
    @Nullable String synchronousCommit() {
        return synchronousCommit;
    }

    /**
     * Writes and reads the table in a new session, and verifies that the session was on the
     * primary. The write's WAL position must lie between the primary's positions that the
     * health-monitors report before and after it.
     */
    ScratchTable.Found writeAndVerify(ScratchTable table, WatchedPrimary primary) {
        TimelinePosition before = awaitPosition(primary);
        ScratchTable.Found found;
        try (Session session = endpoint.open(dialer)) {
            found = table.writeAndReadBack(session);
        } catch (NodeException e) {
            throw new MeasurementException(
                    "cannot write and read back through %s: %s".formatted(endpoint, e.getMessage()),
                    e);
        }
        synchronousCommit = found.synchronousCommit();
        Optional<String> other = found.place().mismatchWithEarlier(before, primary.node());
        if (other.isPresent()) {
            throw wrongRoute(primary, other.get());
        }
        if (!waits.await(
                pace.timeout(),
                () ->
                        primary.walPosition()
                                .filter(now -> now.hasReached(found.place()))
                                .isPresent())) {
            throw wrongRoute(
                    primary,
                    "it wrote at %s, but no health-monitor sees %s reach that position"
                            .formatted(found.place().lsn(), primary.node()));
        }
        return found;
    }

    /**
     * Reads the rows back with retries, because the endpoint may need a moment to route new
     * sessions to the new primary.
     */
    ScratchTable.Found readBack(ScratchTable table, WatchedPrimary primary) {
        long began = System.nanoTime();
        while (true) {
            try {
                return writeAndVerify(table, primary);
            } catch (MeasurementException e) {
                if (waits.interrupted() || Waits.elapsed(began, pace.timeout())) {
                    throw e;
                }
                waits.sleep(pace.retry());
            }
        }
    }

    /** Waits until a health-monitor reports the primary's WAL position, and returns it. */
    TimelinePosition awaitPosition(WatchedPrimary primary) {
        long began = System.nanoTime();
        while (true) {
            Optional<TimelinePosition> place = primary.walPosition();
            if (place.isPresent()) {
                return place.get();
            }
            if (Waits.elapsed(began, pace.timeout())) {
                throw new MeasurementException(primary.notObservedMessage());
            }
            waits.sleep(pace.retry());
        }
    }

    /** Returns the error for an endpoint that routes to another server. */
    MeasurementException wrongRoute(WatchedPrimary primary, String why) {
        return new MeasurementException(
                "%s does not route to %s, the primary of %s: %s"
                        .formatted(endpoint, primary.node(), cluster, why));
    }
}
