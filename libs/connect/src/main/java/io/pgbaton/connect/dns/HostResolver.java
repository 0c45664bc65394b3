package io.pgbaton.connect.dns;

import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.time.Wait;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The process's cache of host names (docs/install/dns.md). No method performs a lookup on the
 * calling thread. Thread-safe.
 */
public final class HostResolver {
    private static final Duration TICK = Duration.ofMillis(250);

    private static @Nullable HostResolver shared;

    private final Map<String, CachedName> names = new ConcurrentHashMap<>();
    private final Set<String> kept = ConcurrentHashMap.newKeySet();
    private final Map<String, String> fallbacks = new ConcurrentHashMap<>();
    private final SavedAddresses saved = SavedAddresses.inCacheDirectory(System.getenv());

    /** Platform threads, because getaddrinfo would block the carrier of a virtual thread. */
    private final ThreadFactory threads =
            Thread.ofPlatform()
                    .name("dns-", 1)
                    .daemon()
                    .inheritInheritableThreadLocals(false)
                    .factory();

    private final Executor lookups = Executors.newCachedThreadPool(threads);

    private HostResolver() {
        threads.newThread(this::maintain).start();
    }

    /**
     * Returns the only instance. It is created on first use, because a native build starts no
     * threads.
     */
    public static synchronized HostResolver shared() {
        if (shared == null) {
            shared = new HostResolver();
        }
        return shared;
    }

    /** Returns the addresses of a host name or numeric address; never blocks. */
    public CompletableFuture<List<InetAddress>> resolve(String host) {
        if (!ServerAddress.isIpLiteral(host)) {
            return name(host).addresses();
        }
        try {
            return CompletableFuture.completedFuture(List.of(InetAddress.ofLiteral(host)));
        } catch (IllegalArgumentException e) {
            return CompletableFuture.failedFuture(new UnknownHostException(e.getMessage()));
        }
    }

    /** Returns a host's addresses; empty if it has none, or if none is known within the time. */
    public List<InetAddress> resolveWithin(String host, Duration time) {
        return resolve(host)
                .completeOnTimeout(List.of(), time.toNanos(), TimeUnit.NANOSECONDS)
                .exceptionally(_ -> List.of())
                .join();
    }

    /**
     * Returns the numeric addresses that are known for a host name now; empty if there are none.
     */
    public List<String> cachedAddresses(String name) {
        return name(name).cachedAddresses().stream().map(InetAddress::getHostAddress).toList();
    }

    /** Returns whether DNS currently answers for a host name. */
    public boolean resolves(String name) {
        return name(name).resolves();
    }

    /**
     * Prepares a host for use during a DNS outage: resolves it now, and saves its addresses for the
     * next process. Does nothing for a numeric address.
     */
    public void cacheForOutage(String host) {
        if (ServerAddress.isIpLiteral(host) || host.equals("localhost") || !kept.add(host)) {
            return;
        }
        CachedName name = name(host);
        name.fallBackTo(saved.read(host));
        name.onChange(addresses -> saved.write(host, addresses));
        name.maintain();
    }

    /**
     * Like {@link #cacheForOutage(String)}, with an address to use if this host has never resolved
     * the name. The caller must identify the server that answers there.
     */
    public void cacheForOutage(String host, String fallback) {
        cacheForOutage(host);
        if (kept.contains(host) && !fallback.equals(fallbacks.put(host, fallback))) {
            List<InetAddress> own = saved.read(host);
            name(host)
                    .fallBackTo(
                            own.isEmpty() ? SavedAddresses.parse(host, List.of(fallback)) : own);
        }
    }

    private CachedName name(String host) {
        return names.computeIfAbsent(
                host,
                _ ->
                        new CachedName(
                                host,
                                CachingResolverProvider::systemLookup,
                                lookups,
                                System::nanoTime));
    }

    private void maintain() {
        while (true) {
            Wait.sleep(TICK);
            names.values().forEach(CachedName::maintain);
        }
    }
}
