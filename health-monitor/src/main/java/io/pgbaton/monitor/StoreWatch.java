package io.pgbaton.monitor;

import io.pgbaton.cluster.store.Registration;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Store.StoreHealth;
import io.pgbaton.monitor.adapter.Clock;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/**
 * Checks etcd's health once a second, and holds this process's registration in etcd until the
 * monitor stops.
 */
final class StoreWatch implements PeriodicTask.Step {

    private static final Logger LOG = Logger.getLogger(StoreWatch.class);

    private final Clock clock;
    private final Store store;
    private final Registration registration;
    private final Consumer<StoreHealth> onHealth;
    private boolean quorum;

    private StoreWatch(
            Clock clock, Store store, Registration registration, Consumer<StoreHealth> onHealth) {
        this.clock = clock;
        this.store = store;
        this.registration = registration;
        this.onHealth = onHealth;
    }

    static PeriodicTask start(
            Clock clock, Store store, Registration registration, Consumer<StoreHealth> onHealth) {
        PeriodicTask task =
                new PeriodicTask(
                        "store", clock, new StoreWatch(clock, store, registration, onHealth));
        task.start();
        return task;
    }

    @Override
    public long run() {
        StoreHealth health = store.health();
        onHealth.accept(health);
        if (health.quorum() != quorum) {
            quorum = health.quorum();
            LOG.infof(
                    "etcd quorum status changed quorum=%s reachable=%s unreachable=%s",
                    quorum, health.reachable(), health.unreachable());
        }
        return clock.nanos() + WatchSettings.HEARTBEAT_INTERVAL.toNanos();
    }

    @Override
    public void end() {
        registration.close();
    }
}
