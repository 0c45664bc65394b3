package io.pgbaton.measure;

import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Creates and drops the scratch table of one measurement, and tracks whether it may still exist.
 */
final class ScratchTableOwner {

    private final ClientEndpoint endpoint;
    private final NodeDialer dialer;
    private final Pace pace;
    private final Waits waits;
    private final RouteVerifier route;

    /** The scratch table, from the moment it may exist until it is dropped. */
    private @Nullable ScratchTable created;

    ScratchTableOwner(
            ClientEndpoint endpoint,
            NodeDialer dialer,
            Pace pace,
            Waits waits,
            RouteVerifier route) {
        this.endpoint = endpoint;
        this.dialer = dialer;
        this.pace = pace;
        this.waits = waits;
        this.route = route;
    }

    /**
     * Creates the scratch table, but only if the endpoint routes to a server with the cluster's
     * system identifier.
     */
    ScratchTable create(WatchedPrimary primary) {
        TimelinePosition seen = route.awaitPosition(primary);
        String activity = "log in";
        try (Session session = endpoint.open(dialer)) {
            activity = "read the system identifier";
            String system = ScratchTable.readSystemIdentifier(session);
            if (!system.equals(seen.system())) {
                throw route.wrongRoute(
                        primary, TimelinePosition.otherSystem(system, seen, primary.node()));
            }
            activity = "create a table";
            ScratchTable table = ScratchTable.withUniqueName(session);
            waits.sleep(Duration.ZERO);
            created = table;
            table.create(session);
            return table;
        } catch (NodeException e) {
            if (Attempt.Outcome.of(e) == Attempt.Outcome.FAILED) {
                created = null;
            }
            throw new MeasurementException(
                    "cannot %s through %s: %s".formatted(activity, endpoint, e.getMessage()), e);
        }
    }

    /**
     * Drops the scratch table with retries. Also runs after an interrupt, when the switchover may
     * still be in progress.
     *
     * @param problems receives a message if the table could not be dropped
     */
    void drop(Consumer<String> problems) {
        ScratchTable table = created;
        long began = System.nanoTime();
        while (table != null && created != null) {
            try (Session session = endpoint.open(dialer)) {
                table.drop(session);
                created = null;
            } catch (NodeException e) {
                if (Waits.elapsed(began, pace.timeout())) {
                    problems.accept(
                            "could not drop the test table; run on the primary: drop table if exists "
                                    + table.name());
                    return;
                }
                waits.sleepIgnoringInterrupt(pace.retry());
            }
        }
    }

    /** Returns the table's name if it may still exist; otherwise null. */
    @Nullable String remainingName() {
        return created == null ? null : created.name();
    }
}
