package io.pgbaton.operations.measure;

import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Verifies that the clients' endpoint routes to the primary that the health-monitors observe. */
final class RouteVerifier {

    private final String cluster;
    private final Door door;
    private final NodeDialer dialer;
    private final Pace pace;
    private final Waits waits;
    private @Nullable String synchronousCommit;

    RouteVerifier(String cluster, Door door, NodeDialer dialer, Pace pace, Waits waits) {
        this.cluster = cluster;
        this.door = door;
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
        WalPlace before = awaitPosition(primary);
        ScratchTable.Found found;
        try (Session session = door.open(dialer)) {
            found = table.look(session);
        } catch (NodeException e) {
            throw new Unproven(
                    "cannot write and read back through %s: %s".formatted(door, e.getMessage()), e);
        }
        synchronousCommit = found.synchronousCommit();
        Optional<String> other = found.place().notAfter(before, primary.node());
        if (other.isPresent()) {
            throw wrongRoute(primary, other.get());
        }
        if (!waits.await(
                pace.patience(),
                () -> primary.place().filter(now -> now.passed(found.place())).isPresent())) {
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
            } catch (Unproven e) {
                if (waits.interrupted() || Waits.elapsed(began, pace.patience())) {
                    throw e;
                }
                waits.sleep(pace.retry());
            }
        }
    }

    /** Waits until a health-monitor reports the primary's WAL position, and returns it. */
    WalPlace awaitPosition(WatchedPrimary primary) {
        long began = System.nanoTime();
        while (true) {
            Optional<WalPlace> place = primary.place();
            if (place.isPresent()) {
                return place.get();
            }
            if (Waits.elapsed(began, pace.patience())) {
                throw new Unproven(primary.unseen());
            }
            waits.sleep(pace.retry());
        }
    }

    /** Returns the error for an endpoint that routes to another server. */
    Unproven wrongRoute(WatchedPrimary primary, String why) {
        return new Unproven(
                "%s does not route to %s, the primary of %s: %s"
                        .formatted(door, primary.node(), cluster, why));
    }
}
