package io.pgbaton.coordinator.adapter;

import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.connect.dns.HostResolver;
import io.pgbaton.connect.http.ServiceRefusal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The addresses that the health-monitors have registered in etcd, cached for 2 s. While etcd is
 * unavailable, the last known addresses remain in use. Also logs the monitors that reject requests.
 * Thread-safe.
 */
public final class MonitorDirectory {

    private static final Logger LOG = Logger.getLogger(MonitorDirectory.class);
    private static final Duration VALID_FOR = Duration.ofSeconds(2);
    private static final Duration RESOLVE_INTERVAL = Duration.ofSeconds(5);

    private final Store store;

    /**
     * The last error logged for each address. Avoids repeating it, as each monitor is polled
     * several times a second.
     */
    private final Map<String, String> reported = new ConcurrentHashMap<>();

    private List<Monitor> monitors = List.of();
    private volatile Map<String, List<String>> publicKeys = Map.of();
    private long readAt = System.nanoTime() - VALID_FOR.toNanos();
    private long resolvedAt = System.nanoTime() - RESOLVE_INTERVAL.toNanos();

    /**
     * A registered health-monitor.
     *
     * @param address {@code host:port}, prefixed with {@code https://} if the monitor uses TLS
     */
    record Monitor(String vantage, String address) {}

    public MonitorDirectory(Store store) {
        this.store = store;
    }

    /** Returns the public keys of a vantage's monitors, as of the last poll. Does not block. */
    public List<String> publicKeys(String vantage) {
        return publicKeys.getOrDefault(vantage, List.of());
    }

    /** Returns all registered monitors. */
    synchronized List<Monitor> monitors() {
        if (System.nanoTime() - readAt > VALID_FOR.toNanos()) {
            try {
                List<Monitor> found = new ArrayList<>();
                Map<String, List<String>> keys = new HashMap<>();
                for (Store.RawEntry entry : store.list(Key.monitorsPrefix()).entries()) {
                    String vantage = Key.vantage(entry.path());
                    Member member = store.read(entry, Member.class).value();
                    found.add(new Monitor(vantage, member.address()));
                    if (member.publicKey() != null) {
                        keys.computeIfAbsent(vantage, _ -> new ArrayList<>())
                                .add(member.publicKey());
                    }
                }
                monitors = List.copyOf(found);
                publicKeys = keys;
                readAt = System.nanoTime();
            } catch (StoreUnavailable e) {
                LOG.debugf(
                        "cannot read the health-monitors' addresses from etcd cause=%s",
                        e.getMessage());
            }
        }
        return monitors;
    }

    /**
     * Resolves the monitors' host names in advance, at most every 5 s. A coordinator that becomes
     * the decider during a DNS outage needs them.
     */
    synchronized void resolveHosts() {
        if (System.nanoTime() - resolvedAt < RESOLVE_INTERVAL.toNanos()) {
            return;
        }
        resolvedAt = System.nanoTime();
        for (Monitor monitor : monitors()) {
            try {
                HostResolver.shared().cacheForOutage(ServerAddress.parse(monitor.address()).host());
            } catch (IllegalArgumentException e) {
                LOG.debugf(
                        "invalid monitor address vantage=%s cause=%s",
                        monitor.vantage(), e.getMessage());
            }
        }
    }

    /**
     * Logs why a monitor rejected a request. The message is logged again only if the reason changes
     * or the monitor has answered in between. A monitor that does not respond at all is reported
     * elsewhere.
     *
     * @param failure the request's error, or null if the request succeeded
     */
    void logRejection(Monitor monitor, @Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause == null) {
            reported.remove(monitor.address());
        } else if (cause instanceof ServiceRefusal refusal) {
            String message = String.valueOf(refusal.getMessage());
            if (!message.equals(reported.put(monitor.address(), message))) {
                LOG.warnf(
                        "cannot poll health-monitor vantage=%s address=%s reason=it %s",
                        monitor.vantage(), monitor.address(), message);
            }
        }
    }
}
