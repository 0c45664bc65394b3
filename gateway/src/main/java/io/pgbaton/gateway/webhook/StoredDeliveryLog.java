package io.pgbaton.gateway.webhook;

import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Lease;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.operations.receivers.Delivery;
import io.pgbaton.operations.receivers.ReceiverKeys;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The delivery records in etcd, written during this gateway's term as sender. Each call retries
 * until etcd responds or the term ends. After that nothing more is written, and the next sender
 * repeats the notifications that were not recorded.
 */
record StoredDeliveryLog(Store store, LeaderGuard leaderGuard, Lease lease) implements DeliveryLog {

    private static final Logger LOG = Logger.getLogger(StoredDeliveryLog.class);
    private static final Duration RETRY_DELAY = Duration.ofMillis(250);

    @Override
    public Map<String, FiringAlert> of(String receiver) throws InterruptedException {
        String prefix = ReceiverKeys.sentAlertsPrefix(receiver);
        while (true) {
            try {
                Map<String, FiringAlert> reported = new HashMap<>();
                for (Store.RawEntry entry : store.list(prefix).entries()) {
                    reported.put(
                            entry.path().substring(prefix.length()),
                            store.read(entry, FiringAlert.class).value());
                }
                return reported;
            } catch (StoreUnavailable e) {
                await(e);
            }
        }
    }

    @Override
    public void recordDelivered(String receiver, String path, @Nullable FiringAlert alert)
            throws InterruptedException {
        write(ReceiverKeys.sentAlert(receiver, path), alert);
    }

    @Override
    public void recordStatus(String receiver, Delivery delivery) throws InterruptedException {
        write(ReceiverKeys.delivery(receiver), delivery);
    }

    /** Deletes the delivery records of a removed receiver. */
    void forget(String receiver) throws InterruptedException {
        for (String path : of(receiver).keySet()) {
            recordDelivered(receiver, path, null);
        }
        write(ReceiverKeys.delivery(receiver), null);
    }

    private <T> void write(Key<T> key, @Nullable T value) throws InterruptedException {
        while (lease.remaining().isPositive()) {
            try {
                @Nullable Versioned<T> before = store.get(key).orElse(null);
                if (before == null && value == null) {
                    return;
                }
                Change<T> change =
                        new Change<>(key, before == null ? 0 : before.modRevision(), value, 0);
                if (store.commit(leaderGuard, List.of(change)).isPresent()) {
                    return;
                }
                Wait.sleepOrThrow(RETRY_DELAY);
            } catch (StoreUnavailable e) {
                await(e);
            }
        }
    }

    private static void await(StoreUnavailable e) throws InterruptedException {
        LOG.debugf("etcd is unavailable, retrying reason=%s", e.getMessage());
        Wait.sleepOrThrow(RETRY_DELAY);
    }
}
