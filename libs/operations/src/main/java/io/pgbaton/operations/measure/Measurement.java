package io.pgbaton.operations.measure;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.SwitchoverReport;
import io.pgbaton.cluster.domain.SwitchoverRequest;
import io.pgbaton.cluster.domain.SwitchoverRequest.State;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.operations.orders.OrderTrouble;
import io.pgbaton.operations.orders.SwitchoverOrders;
import io.pgbaton.operations.status.StatusReader;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Measures one planned switchover while test writers commit through the clients' endpoint
 * (docs/pools.md). The switchover is requested only after the endpoint is proven to route to the
 * primary. Anything that cannot be verified afterwards is reported as a problem. An instance is
 * used for one run on one thread; only {@link #interrupt} may be called from other threads.
 */
public final class Measurement {

    private static final int WRITERS = 4;
    private static final Duration LOOK = Duration.ofMillis(50);

    /** The cluster to measure, and the sources of its state. */
    public record Cluster(
            String name, Store store, StatusReader.Monitors monitors, InstantSource clock) {}

    /** Receives progress updates, on the thread that runs the measurement. */
    public interface Listener {

        /**
         * Called once all writers are committing to the table on the primary, just before the
         * switchover is requested.
         */
        void writing(String table, String primary);

        /** Called at each poll after the switchover has begun, and when it ends. */
        void progress(SwitchoverRequest request, Optional<Journal> journal);
    }

    private final Cluster cluster;
    private final Door door;
    private final NodeDialer dialer;
    private final Limits limits;
    private final Pace pace;
    private final List<String> problems = new ArrayList<>();
    private final List<Writer> writers = new ArrayList<>();
    private volatile boolean interrupted;

    /** The scratch table, from the moment it may exist until it is dropped. */
    private @Nullable ScratchTable standing;

    private @Nullable String synchronousCommit;
    private @Nullable SwitchoverRequest request;
    private @Nullable ClientFigures clients;

    /** Whether a switchover request was sent to etcd, regardless of the outcome. */
    private boolean sent;

    public Measurement(Cluster cluster, Door door, NodeDialer dialer, Limits limits) {
        this(cluster, door, dialer, limits, Pace.USUAL);
    }

    Measurement(Cluster cluster, Door door, NodeDialer dialer, Limits limits, Pace pace) {
        this.cluster = cluster;
        this.door = door;
        this.dialer = dialer;
        this.limits = limits;
        this.pace = pace;
    }

    /**
     * Makes {@link #run} drop its table and return soon. A switchover that was already requested
     * continues.
     */
    public void interrupt() {
        interrupted = true;
    }

    /**
     * Starts the writers, requests the switchover, evaluates the result and drops the scratch
     * table.
     *
     * @param to the node to promote; null for the best candidate
     * @param drain how to treat running transactions; null for the coordinator's default
     */
    public MeasuredSwitchover run(
            String author,
            @Nullable String to,
            SwitchoverRequest.@Nullable Drain drain,
            Listener listener) {
        try {
            measure(author, to, drain, listener);
        } catch (Unproven | OrderTrouble e) {
            problems.add(e.getMessage() + whatOfTheOrder(e instanceof Unproven));
        } catch (StoreUnavailable e) {
            problems.add("etcd: " + e.getMessage() + whatOfTheOrder(true));
        } catch (RuntimeException e) {
            // // Still return a result, so that it can name a table that was left behind.
            problems.add("unexpected: " + e + whatOfTheOrder(true));
        } finally {
            stopWriters();
            drop();
        }
        return new MeasuredSwitchover(
                problems.isEmpty(),
                problems.stream().map(MeasuredSwitchover::line).toList(),
                door.toString(),
                limits,
                request,
                clients,
                synchronousCommit,
                standing == null ? null : standing.name());
    }

    private String whatOfTheOrder(boolean untold) {
        if (!sent) {
            return "; no switchover was requested";
        }
        return untold && (request == null || !request.over())
                ? "; the switchover may still be running, see: pgbaton status"
                : "";
    }

    private void measure(
            String author,
            @Nullable String to,
            SwitchoverRequest.@Nullable Drain drain,
            Listener listener) {
        if (cluster.store()
                .get(Key.majorUpgrade(cluster.name()))
                .filter(order -> !order.value().over())
                .isPresent()) {
            throw new Unproven(
                    "a major upgrade is in progress, and its inactive side would lack the test table;"
                            + " measure after the upgrade");
        }
        WatchedPrimary old = primary();
        ScratchTable table = create(old);
        WalPlace first = provenLook(table, old).place();
        startWriters(table);
        listener.writing(table.name(), old.node());

        SwitchoverOrders orders =
                new SwitchoverOrders(cluster.store(), cluster.name(), cluster.clock());
        sleep(Duration.ZERO);
        long ordered = System.nanoTime();
        sent = true;
        request = orders.ask(author, to, null, false, drain);
        SwitchoverRequest end =
                orders.await(
                        request,
                        (running, journal) -> {
                            request = running;
                            listener.progress(running, journal);
                        },
                        millis -> sleep(Duration.ofMillis(millis)));
        long ended = System.nanoTime();
        request = end;
        listener.progress(end, Optional.empty());
        notDone(end).ifPresent(problems::add);
        if (end.state() == State.REFUSED || end.state() == State.CANCELLED) {
            return;
        }

        int timeline = first.timeline() + (end.state() == State.DONE ? 1 : 0);
        await(comeback(), () -> writes().steady(ended, timeline, pace.after()));
        stopWriters();
        judge(table, end, first, new Writes.Moments(ordered, ended, System.nanoTime()));
    }

    private static Optional<String> notDone(SwitchoverRequest end) {
        return Optional.ofNullable(
                        switch (end.state()) {
                            case DONE -> null;
                            case REFUSED -> "was refused";
                            case ROLLED_BACK ->
                                    "was rolled back, and the old primary accepts writes";
                            case OVERTAKEN -> "was overtaken by a failover";
                            case CANCELLED -> "was canceled";
                            case ASKED, RUNNING, CHECKED -> "is " + end.state();
                        })
                .map(what -> "the switchover " + what + ": " + end.reason() + objections(end));
    }

    /**
     * Formats the failed pre-flight checks for the error message, because a CI pipeline may show
     * only the last line of output.
     */
    private static String objections(SwitchoverRequest end) {
        SwitchoverReport report = end.report();
        return report == null || report.objections().isEmpty()
                ? ""
                : report.objections().stream()
                        .map(check -> check.name() + ": " + check.detail())
                        .collect(Collectors.joining(", ", " (", ")"));
    }

    /**
     * Returns how long to wait for the writers to recover, which covers at least the gap that the
     * limit allows.
     */
    private Duration comeback() {
        long allowed = Objects.requireNonNullElse(limits.maxGapMillis(), 0L);
        return pace.after().plusMillis(Math.max(allowed, pace.comeback().toMillis()));
    }

    private WatchedPrimary primary() {
        return new WatchedPrimary(cluster.store(), cluster.name(), cluster.monitors());
    }

    /**
     * Creates the scratch table, but only if the endpoint routes to a server with the cluster's
     * system identifier.
     */
    private ScratchTable create(WatchedPrimary primary) {
        WalPlace seen = seen(primary);
        String doing = "log in";
        try (Session session = door.open(dialer)) {
            doing = "read the system identifier";
            String system = ScratchTable.system(session);
            if (!system.equals(seen.system())) {
                throw leadsElsewhere(primary, WalPlace.otherSystem(system, seen, primary.node()));
            }
            doing = "create a table";
            ScratchTable table = ScratchTable.named(session);
            sleep(Duration.ZERO);
            standing = table;
            table.create(session);
            return table;
        } catch (NodeException e) {
            if (Attempt.Outcome.of(e) == Attempt.Outcome.FAILED) {
                standing = null;
            }
            throw new Unproven(
                    "cannot %s through %s: %s".formatted(doing, door, e.getMessage()), e);
        }
    }

    /**
     * Writes and reads the table in a new session, and verifies that the session was on the
     * primary. The write's WAL position must lie between the primary's positions that the
     * health-monitors report before and after it.
     */
    private ScratchTable.Found provenLook(ScratchTable table, WatchedPrimary primary) {
        WalPlace before = seen(primary);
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
            throw leadsElsewhere(primary, other.get());
        }
        if (!await(
                pace.patience(),
                () -> primary.place().filter(now -> now.passed(found.place())).isPresent())) {
            throw leadsElsewhere(
                    primary,
                    "it wrote at %s, but no health-monitor sees %s reach that position"
                            .formatted(found.place().lsn(), primary.node()));
        }
        return found;
    }

    private WalPlace seen(WatchedPrimary primary) {
        long began = System.nanoTime();
        while (true) {
            Optional<WalPlace> place = primary.place();
            if (place.isPresent()) {
                return place.get();
            }
            if (over(began, pace.patience())) {
                throw new Unproven(primary.unseen());
            }
            sleep(pace.retry());
        }
    }

    private Unproven leadsElsewhere(WatchedPrimary primary, String why) {
        return new Unproven(
                "%s does not route to %s, the primary of %s: %s"
                        .formatted(door, primary.node(), cluster.name(), why));
    }

    private void startWriters(ScratchTable table) {
        long began = System.nanoTime();
        IntStream.rangeClosed(1, WRITERS)
                .forEach(id -> writers.add(new Writer(id, door, dialer, table, pace)));
        writers.forEach(Writer::start);
        boolean known =
                await(
                        pace.start().plus(pace.before()),
                        () ->
                                writes().firstFailure().isPresent()
                                        || writes().steady(began, 0, pace.before()));
        Optional<Attempt> failure = writes().firstFailure();
        if (failure.isPresent()) {
            throw new Unproven(
                    "writes through %s already fail before the switchover: %s"
                            .formatted(door, failure.get().error()));
        }
        if (!known) {
            throw new Unproven(
                    "writes through %s already block before the switchover; check that the pool can serve %s more clients"
                            .formatted(door, WRITERS));
        }
    }

    private void judge(
            ScratchTable table, SwitchoverRequest end, WalPlace first, Writes.Moments moments) {
        Writes writes = writes();
        // // Keep the observed statistics even if the rows cannot be read back.
        clients = writes.figures(moments, null, null);
        List<String> unproven = new ArrayList<>();
        try {
            WatchedPrimary now = primary();
            ScratchTable.Found found = readBack(table, now);
            int timeline = found.place().timeline();
            boolean moved = timeline > first.timeline();
            clients = writes.figures(moments, moved ? timeline : null, found.rows());
            String chosen = end.report() == null ? null : end.report().to();
            if (end.state() == State.DONE && !(moved && now.node().equals(chosen))) {
                unproven.add(
                        "%s was to be promoted, but the primary is %s, on timeline %s; see: pgbaton history"
                                .formatted(chosen, now.node(), timeline));
            }
            if (writes.elsewhere(timeline) > 0) {
                unproven.add(
                        "the last commits of %s writers did not go to the primary %s"
                                .formatted(writes.elsewhere(timeline), now.node()));
            }
        } catch (Unproven e) {
            unproven.add(String.valueOf(e.getMessage()));
        } finally {
            problems.addAll(limits.notKept(clients));
            problems.addAll(unproven);
        }
    }

    /**
     * Reads the rows back with retries, because the endpoint may need a moment to route new
     * sessions to the new primary.
     */
    private ScratchTable.Found readBack(ScratchTable table, WatchedPrimary primary) {
        long began = System.nanoTime();
        while (true) {
            try {
                return provenLook(table, primary);
            } catch (Unproven e) {
                if (interrupted || over(began, pace.patience())) {
                    throw e;
                }
                sleep(pace.retry());
            }
        }
    }

    private Writes writes() {
        return new Writes(writers.stream().map(Writer::attempts).toList());
    }

    private void stopWriters() {
        writers.forEach(Writer::stop);
        long deadline = System.nanoTime() + pace.patience().toNanos();
        try {
            for (Writer writer : writers) {
                writer.awaitEnd(deadline);
            }
        } catch (InterruptedException e) {
            interrupt();
        }
    }

    /**
     * Drops the scratch table with retries. Also runs after an interrupt, when the switchover may
     * still be in progress.
     */
    private void drop() {
        ScratchTable table = standing;
        long began = System.nanoTime();
        while (table != null && standing != null) {
            try (Session session = door.open(dialer)) {
                table.drop(session);
                standing = null;
            } catch (NodeException e) {
                if (over(began, pace.patience())) {
                    problems.add(
                            "could not drop the test table; run on the primary: drop table if exists "
                                    + table.name());
                    return;
                }
                pause(pace.retry());
            }
        }
    }

    /** Polls the condition, and returns whether it became true before the timeout. */
    private boolean await(Duration patience, BooleanSupplier condition) {
        long began = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (over(began, patience)) {
                return false;
            }
            sleep(LOOK);
        }
        return true;
    }

    private static boolean over(long beganNanos, Duration patience) {
        return Duration.ofNanos(System.nanoTime() - beganNanos).compareTo(patience) > 0;
    }

    /**
     * Sleeps, then aborts the measurement if it was interrupted. An interrupt takes effect only
     * here, never during a statement, which might keep running on the server.
     */
    private void sleep(Duration span) {
        pause(span);
        if (interrupted) {
            throw new Unproven("interrupted");
        }
    }

    private void pause(Duration span) {
        try {
            Thread.sleep(span);
        } catch (InterruptedException e) {
            interrupt();
        }
    }
}
