package io.pgbaton.coordinator.adapter;

import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.connect.dns.HostResolver;
import io.pgbaton.connect.http.ServiceRefusal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Where the monitors can be asked, as they registered in the store; read again after 2 s. While the
 * store does not answer it is as it was. Tells of those that refuse to be asked. Thread-safe.
 */
public final class MonitorDirectory {

    private static final Logger LOG = Logger.getLogger(MonitorDirectory.class);
    private static final Duration VALID_FOR = Duration.ofSeconds(2);
    private static final Duration RESOLVE_INTERVAL = Duration.ofSeconds(5);

    private final Store store;

    /** By address, what was said of it: it is asked several times a second. */
    private final Map<String, String> told = new ConcurrentHashMap<>();

    private List<Monitor> monitors = List.of();
    private long readAt = System.nanoTime() - VALID_FOR.toNanos();
    private long resolvedAt = System.nanoTime() - RESOLVE_INTERVAL.toNanos();

    /**
     * One monitor.
     *
     * @param address {@code host:port}, with {@code https://} before it where it speaks that
     */
    record Monitor(String vantage, String address) {}

    public MonitorDirectory(Store store) {
        this.store = store;
    }

    /** All that are registered. */
    synchronized List<Monitor> monitors() {
        if (System.nanoTime() - readAt > VALID_FOR.toNanos()) {
            try {
                monitors =
                        store.list(Key.monitorsPrefix()).entries().stream()
                                .map(
                                        e ->
                                                new Monitor(
                                                        Key.vantage(e.path()),
                                                        store.read(e, Member.class)
                                                                .value()
                                                                .address()))
                                .toList();
                readAt = System.nanoTime();
            } catch (StoreUnavailable e) {
                LOG.debugf("monitors unknown cause=%s", e.getMessage());
            }
        }
        return monitors;
    }

    /**
     * Resolves the monitors' host names in advance, at most every 5 s. A replica that becomes the
     * decider during a DNS outage needs them.
     */
    synchronized void resolveHosts() {
        if (System.nanoTime() - resolvedAt < RESOLVE_INTERVAL.toNanos()) {
            return;
        }
        resolvedAt = System.nanoTime();
        for (Monitor monitor : monitors()) {
            try {
                HostResolver.shared().keep(ServerAddress.parse(monitor.address()).host());
            } catch (IllegalArgumentException e) {
                LOG.debugf(
                        "invalid monitor address vantage=%s cause=%s",
                        monitor.vantage(), e.getMessage());
            }
        }
    }

    /**
     * Logs why a monitor cannot be asked: once, until it answers or something else is wrong. That
     * nobody answers is told elsewhere.
     *
     * @param failure what became of a question; null: it was answered
     */
    void tell(Monitor monitor, @Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause == null) {
            told.remove(monitor.address());
        } else if (cause instanceof ServiceRefusal refusal) {
            String words = String.valueOf(refusal.getMessage());
            if (!words.equals(told.put(monitor.address(), words))) {
                LOG.warnf(
                        "monitor cannot be asked vantage=%s address=%s reason=it %s",
                        monitor.vantage(), monitor.address(), words);
            }
        }
    }
}
