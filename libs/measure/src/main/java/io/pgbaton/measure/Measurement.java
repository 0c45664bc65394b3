package io.pgbaton.measure;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.domain.request.SwitchoverRequest.State;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.requests.ClusterOperations;
import io.pgbaton.operations.requests.EtcdOperations;
import io.pgbaton.operations.requests.OperationRequest;
import io.pgbaton.operations.requests.OperationWait;
import io.pgbaton.operations.requests.RequestFailedException;
import io.pgbaton.operations.status.StatusReader;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Measures one planned switchover while test writers commit through the clients' endpoint
 * (docs/install/pools.md). The switchover is requested only after the endpoint is proven to route
 * to the primary. Anything that cannot be verified afterwards is reported as a problem. An instance
 * is used for one run on one thread; only {@link #interrupt} may be called from other threads.
 */
public final class Measurement {

    /** The cluster to measure, and the sources of its state. */
    public record Cluster(
            String name, Store store, StatusReader.Monitors monitors, InstantSource clock) {}

    /** Receives progress updates, on the thread that runs the measurement. */
    public interface Listener {

        /**
         * Called once all writers are committing to the table on the primary, just before the
         * switchover is requested.
         */
        void onWritersStarted(String table, String primary);

        /** Called at each poll after the switchover has begun, and when it ends. */
        void progress(SwitchoverRequest request, Optional<Journal> journal);
    }

    private final Cluster cluster;
    private final ClientEndpoint endpoint;
    private final Limits limits;
    private final Pace pace;
    private final Waits waits = new Waits();
    private final RouteVerifier route;
    private final ScratchTableOwner scratch;
    private final WriterGroup writers;
    private final List<String> problems = new ArrayList<>();

    private @Nullable SwitchoverRequest request;
    private @Nullable ClientFigures clients;

    /** Whether a switchover request was sent to etcd, regardless of the outcome. */
    private boolean sent;

    public Measurement(Cluster cluster, ClientEndpoint endpoint, NodeDialer dialer, Limits limits) {
        this(cluster, endpoint, dialer, limits, Pace.DEFAULT);
    }

    Measurement(
            Cluster cluster, ClientEndpoint endpoint, NodeDialer dialer, Limits limits, Pace pace) {
        this.cluster = cluster;
        this.endpoint = endpoint;
        this.limits = limits;
        this.pace = pace;
        this.route = new RouteVerifier(cluster.name(), endpoint, dialer, pace, waits);
        this.scratch = new ScratchTableOwner(endpoint, dialer, pace, waits, route);
        this.writers = new WriterGroup(endpoint, dialer, pace, waits);
    }

    /**
     * Makes {@link #run} drop its table and return soon. A switchover that was already requested
     * continues.
     */
    public void interrupt() {
        waits.interrupt();
    }

    /**
     * Starts the writers, requests the switchover, evaluates the result and drops the scratch
     * table.
     */
    public MeasuredSwitchover run(
            String author, OperationRequest.Switchover switchover, Listener listener) {
        try {
            measure(author, switchover, listener);
        } catch (MeasurementException | RequestFailedException e) {
            problems.add(e.getMessage() + whatOfTheOrder(e instanceof MeasurementException));
        } catch (StoreUnavailable e) {
            problems.add("etcd: " + e.getMessage() + whatOfTheOrder(true));
        } catch (RuntimeException e) {
            // Still return a result, so that it can name a table that was left behind.
            problems.add("unexpected: " + e + whatOfTheOrder(true));
        } finally {
            writers.stop();
            scratch.drop(problems::add);
        }
        return new MeasuredSwitchover(
                problems.isEmpty(),
                problems.stream().map(MeasuredSwitchover::toSingleLine).toList(),
                endpoint.toString(),
                limits,
                request,
                clients,
                route.synchronousCommit(),
                scratch.remainingName());
    }

    private String whatOfTheOrder(boolean unreported) {
        if (!sent) {
            return "; no switchover was requested";
        }
        return unreported && (request == null || !request.hasEnded())
                ? "; the switchover may still be running, see: pgbaton status"
                : "";
    }

    private void measure(String author, OperationRequest.Switchover switchover, Listener listener) {
        if (cluster.store()
                .get(Key.majorUpgrade(cluster.name()))
                .filter(order -> !order.value().hasEnded())
                .isPresent()) {
            throw new MeasurementException(
                    "a major upgrade is in progress, and its inactive side would lack the test table;"
                            + " measure after the upgrade");
        }
        WatchedPrimary old = primary();
        ScratchTable table = scratch.create(old);
        TimelinePosition first = route.writeAndVerify(table, old).place();
        writers.start(table);
        listener.onWritersStarted(table.name(), old.node());

        ClusterOperations operations =
                new EtcdOperations(cluster.store(), cluster.name(), cluster.clock());
        waits.sleep(Duration.ZERO);
        long ordered = System.nanoTime();
        sent = true;
        OperationRecord submitted = operations.submit(switchover, author);
        request = submitted.request(SwitchoverRequest.class);
        SwitchoverRequest end =
                new OperationWait(
                                operations,
                                cluster.clock(),
                                millis -> waits.sleep(Duration.ofMillis(millis)))
                        .await(
                                submitted,
                                running -> {
                                    SwitchoverRequest current =
                                            running.request(SwitchoverRequest.class);
                                    request = current;
                                    listener.progress(current, running.journal());
                                })
                        .request(SwitchoverRequest.class);
        long ended = System.nanoTime();
        request = end;
        listener.progress(end, Optional.empty());
        SwitchoverFailure.describe(end).ifPresent(problems::add);
        if (end.state() == State.REFUSED || end.state() == State.CANCELLED) {
            return;
        }

        int timeline = first.timeline() + (end.state() == State.DONE ? 1 : 0);
        waits.await(
                writerRecoveryTimeout(),
                () -> writers.writes().steady(ended, timeline, pace.after()));
        writers.stop();
        judge(table, end, first, new Writes.Moments(ordered, ended, System.nanoTime()));
    }

    /**
     * Returns how long to wait for the writers to recover, which covers at least the gap that the
     * limit allows.
     */
    private Duration writerRecoveryTimeout() {
        long allowed = Objects.requireNonNullElse(limits.maxGapMillis(), 0L);
        return pace.after().plusMillis(Math.max(allowed, pace.comeback().toMillis()));
    }

    private WatchedPrimary primary() {
        return new WatchedPrimary(cluster.store(), cluster.name(), cluster.monitors());
    }

    private void judge(
            ScratchTable table,
            SwitchoverRequest end,
            TimelinePosition first,
            Writes.Moments moments) {
        Writes writes = writers.writes();
        // Keep the observed statistics even if the rows cannot be read back.
        clients = writes.statistics(moments, null, null);
        List<String> unproven = new ArrayList<>();
        try {
            WatchedPrimary now = primary();
            ScratchTable.Found found = route.readBack(table, now);
            int timeline = found.place().timeline();
            boolean moved = timeline > first.timeline();
            clients = writes.statistics(moments, moved ? timeline : null, found.rows());
            String chosen = end.report() == null ? null : end.report().to();
            if (end.state() == State.DONE && !(moved && now.node().equals(chosen))) {
                unproven.add(
                        "%s was to be promoted, but the primary is %s, on timeline %s; see: pgbaton history"
                                .formatted(chosen, now.node(), timeline));
            }
            if (writes.countOnOtherTimeline(timeline) > 0) {
                unproven.add(
                        "the last commits of %s writers did not go to the primary %s"
                                .formatted(writes.countOnOtherTimeline(timeline), now.node()));
            }
        } catch (MeasurementException e) {
            unproven.add(String.valueOf(e.getMessage()));
        } finally {
            problems.addAll(limits.violations(clients));
            problems.addAll(unproven);
        }
    }
}
