package io.pgbaton.pools.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.events.Event;
import io.pgbaton.pools.Declarations;
import io.pgbaton.pools.domain.PoolDeclaration;
import io.pgbaton.pools.domain.PoolState;
import io.pgbaton.pools.domain.Target;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;

/** Runs configurators against one in-memory PgBouncer and an in-memory substitute for etcd. */
final class PoolFixture implements AutoCloseable {

    /** The host of each database in epochs whose primary is pg1. */
    static final Map<String, String> AT_1 = Map.of("orders", "10.0.0.1", "bills", "10.0.0.1");

    /** The host of each database in epochs whose primary is pg2. */
    static final Map<String, String> AT_2 = Map.of("orders", "10.0.0.2", "bills", "10.0.0.2");

    final MemoryPgBouncer pgbouncer = new MemoryPgBouncer();
    final List<Event> events = new CopyOnWriteArrayList<>();
    final List<Epoch> quiet = new CopyOnWriteArrayList<>();
    final MemoryMaintenance maintenance = new MemoryMaintenance();
    final List<PoolWorker> workers = new ArrayList<>();
    private final Duration bound;
    private Epoch recorded = Epoch.NONE;
    private boolean storeAway;

    /** Creates a fixture in which a suspicion pauses clients for at most 600 ms. */
    PoolFixture() {
        this(Duration.ofMillis(600));
    }

    /**
     * Creates a fixture with a custom pause limit.
     *
     * @param bound how long a suspicion may pause clients
     */
    PoolFixture(Duration bound) {
        this.bound = bound;
    }

    /** Returns a PgBouncer reconciler that the test runs itself, without a worker. */
    PgBouncerReconciler reconciler(InstantSource clock) {
        PoolAccess.OfPgBouncer access =
                new PoolAccess.OfPgBouncer(
                        pgbouncer.console(), pgbouncer.fragment(), Set::of, maintenance);
        return new PgBouncerReconciler(
                Declarations.POOL,
                access,
                clock,
                new PoolReporter(Declarations.POOL, ports(access, clock)),
                new LastCheck(clock),
                () -> {});
    }

    PoolWorker worker() {
        return before(null);
    }

    /** Starts a worker for a PgBouncer that routes through the given pool. */
    PoolWorker before(@Nullable ViaPool behind) {
        return started(
                Declarations.POOL,
                new PoolAccess.OfPgBouncer(
                        pgbouncer.console(), pgbouncer.fragment(), Set::of, maintenance),
                behind,
                Instant::now);
    }

    /**
     * Starts a worker for a pgpool in front of the same nodes, with a clock that runs 60 times as
     * fast.
     */
    PoolWorker pgpool(Pgpool pgpool, PoolClaim claim) {
        Instant start = Instant.now();
        return pgpool(
                pgpool,
                claim,
                () -> start.plus(Duration.between(start, Instant.now()).multipliedBy(60)));
    }

    /** Starts a worker for a pgpool, with the given clock. */
    PoolWorker pgpool(Pgpool pgpool, PoolClaim claim, InstantSource clock) {
        ClusterSpec spec = Declarations.SPEC;
        ClusterSpec.Pool pool =
                new ClusterSpec.Pool(
                        "pgpool",
                        ClusterSpec.PoolType.PGPOOL,
                        "10.0.0.8:9898",
                        List.of("orders"),
                        ClusterSpec.Route.PRIMARY,
                        null,
                        spec.credentials().control(),
                        null,
                        9999);
        return started(
                PoolIdentity.of(spec, pool),
                new PoolAccess.OfPgpool(pgpool, claim, maintenance),
                null,
                clock);
    }

    private PoolWorker started(
            PoolIdentity identity,
            PoolAccess access,
            @Nullable ViaPool behind,
            InstantSource clock) {
        PoolWorker worker =
                new PoolWorker(
                        identity, ports(access, behind, clock), bound, Duration.ofMillis(100));
        worker.start();
        workers.add(worker);
        return worker;
    }

    /** Returns the external dependencies for one of this fixture's configurators. */
    PoolPorts ports(PoolAccess access, InstantSource clock) {
        return ports(access, null, clock);
    }

    private PoolPorts ports(PoolAccess access, @Nullable ViaPool behind, InstantSource clock) {
        return new PoolPorts(
                access, behind, new Epochs(), quiet::add, events::add, PoolMeter.NONE, clock);
    }

    /** Starts a worker, and waits until it has routed the pool to pg1 in epoch 1. */
    PoolWorker serving() {
        PoolWorker worker = worker();
        declare(Declarations.of(1, "pg1").build());
        soon(() -> {
            assertThat(worker.state()).isEqualTo(new PoolState.Serving(new Epoch(1)));
            assertThat(recorded()).isEqualTo(new Epoch(1));
        });
        return worker;
    }

    /** Waits until the assertion passes. */
    static void soon(ThrowingRunnable assertion) {
        await().pollInterval(Duration.ofMillis(5)).untilAsserted(assertion);
    }

    /** Waits until the assertion has passed continuously for 300 ms. */
    static void still(ThrowingRunnable assertion) {
        still(assertion, Duration.ofMillis(300));
    }

    /** Waits until the assertion has passed continuously for the given time. */
    static void still(ThrowingRunnable assertion, Duration time) {
        await().during(time).pollInterval(Duration.ofMillis(5)).untilAsserted(assertion);
    }

    /** Passes a declaration to every worker. */
    void declare(PoolDeclaration declaration) {
        workers.forEach(w -> w.declare(declaration));
    }

    synchronized void storeAway(boolean is) {
        storeAway = is;
    }

    synchronized void record(long epoch) {
        recorded = new Epoch(epoch);
    }

    synchronized Epoch recorded() {
        return recorded;
    }

    <E extends Event> List<E> published(Class<E> type) {
        return events.stream().filter(type::isInstance).map(type::cast).toList();
    }

    @Override
    public void close() {
        workers.forEach(PoolWorker::close);
    }

    private final class Epochs implements AppliedEpochs {
        @Override
        public Epoch highest() {
            synchronized (PoolFixture.this) {
                reach();
                return recorded;
            }
        }

        @Override
        public boolean raise(Target target) {
            synchronized (PoolFixture.this) {
                reach();
                boolean higher = recorded.compareTo(target.epoch()) < 0;
                if (higher) {
                    recorded = target.epoch();
                }
                return higher;
            }
        }

        private void reach() {
            if (storeAway) {
                throw new StoreUnavailable("away", null);
            }
        }
    }
}
