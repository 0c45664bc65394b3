package io.pgbaton.pools;

import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.domain.ServerInstance;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.KnownServers;
import io.pgbaton.connect.dns.HostResolver;
import io.pgbaton.pools.adapter.file.HostsFile;
import io.pgbaton.pools.domain.HostEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the pools' hosts file up to date, so that PgBouncer and pgpool-II reach the nodes without a
 * DNS answer (docs/install/dns.md). Thread-safe.
 */
final class PoolHosts implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(PoolHosts.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final @Nullable HostsFile file;

    /** The address at which each server was identified, by cluster and host name. */
    private final Map<String, Map<String, Optional<String>>> names = new ConcurrentHashMap<>();

    private volatile @Nullable Thread thread;
    private @Nullable String lastError;

    /**
     * Creates the maintainer of the pools' hosts file.
     *
     * @param path the hosts file, or null if the pools resolve host names themselves
     * @throws IllegalArgumentException if the path is this process's own hosts file
     */
    PoolHosts(@Nullable Path path) {
        this.file =
                path == null ? null : new HostsFile(path.toAbsolutePath(), Path.of("/etc/hosts"));
        try {
            if (file != null && file.isSystemFile()) {
                throw new IllegalArgumentException(
                        "pgbaton.hosts-file: "
                                + path
                                + " is this host's /etc/hosts, whose entries would hide every change in DNS; use a separate file, and mount it for the pool only (docs/install/dns.md)");
            }
        } catch (IOException e) {
            throw new UncheckedIOException("pgbaton.hosts-file: cannot read " + path, e);
        }
    }

    /**
     * Writes the hosts file, and starts updating it in the background.
     *
     * @param loaded whether all clusters have been read; until then the old entries are kept
     */
    void start(BooleanSupplier loaded) {
        HostsFile hosts = file;
        if (hosts != null) {
            // Kubernetes mounts the file for the pool as soon as this service has started.
            updateOrLog(hosts, false);
            thread = Thread.ofVirtual().name("pool-hosts").start(() -> run(hosts, loaded));
        }
    }

    /** Updates the required host names from a cluster's latest view. */
    void accept(ClusterView view) {
        Map<String, Optional<String>> wanted = namesOf(view);
        Map<String, Optional<String>> before = names.put(view.name(), wanted);
        if (file == null && !wanted.isEmpty() && (before == null || before.isEmpty())) {
            LOG.warnf(
                    "pools depend on DNS during a failover; set pgbaton.hosts-file (docs/install/dns.md) cluster=%s",
                    view.name());
        }
        if (!wanted.equals(before)) {
            LockSupport.unpark(thread);
        }
    }

    private static Map<String, Optional<String>> namesOf(ClusterView view) {
        Map<String, Optional<String>> wanted = new TreeMap<>();
        ClusterSpec spec = view.spec();
        if (spec == null || spec.pools().isEmpty()) {
            return wanted;
        }
        for (ClusterSpec.Pool pool : spec.pools()) {
            Optional.ofNullable(pool.via())
                    .flatMap(spec::pool)
                    .ifPresent(behind -> wanted.put(behind.host(), Optional.empty()));
        }
        KnownServers servers = view.servers();
        for (ClusterSpec.Node node : spec.allNodes()) {
            wanted.put(
                    node.host(),
                    Optional.ofNullable(servers)
                            .map(known -> known.server(node.name()))
                            .map(ServerInstance::peer));
        }
        wanted.keySet()
                .removeIf(host -> ServerAddress.isIpLiteral(host) || host.equals("localhost"));
        return wanted;
    }

    private void run(HostsFile hosts, BooleanSupplier loaded) {
        while (!Thread.currentThread().isInterrupted()) {
            updateOrLog(hosts, loaded.getAsBoolean());
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
    }

    private void updateOrLog(HostsFile hosts, boolean loaded) {
        try {
            update(hosts, loaded);
            lastError = null;
        } catch (IOException e) {
            if (!e.toString().equals(lastError)) {
                LOG.errorf(
                        "cannot write the hosts file; let this service's user write to the file and its directory file=%s cause=%s",
                        hosts.file(), e);
            }
            lastError = e.toString();
        }
    }

    private void update(HostsFile hosts, boolean loaded) throws IOException {
        Map<String, HostEntry> previous = hosts.read();
        Map<String, Optional<String>> wanted = new TreeMap<>();
        names.values().forEach(wanted::putAll);
        List<HostEntry> entries = new ArrayList<>(loaded ? List.of() : previous.values());
        if (loaded) {
            HostResolver resolver = HostResolver.shared();
            wanted.forEach((name, peer) ->
                    HostEntry.next(
                                    name,
                                    previous.get(name),
                                    peer.orElse(null),
                                    resolver.cachedAddresses(name),
                                    resolver.resolves(name))
                            .ifPresent(entries::add));
        }
        if (hosts.write(entries)) {
            LOG.infof(
                    "hosts file written file=%s entries=%s",
                    hosts.file(),
                    entries.stream().map(entry -> entry.name() + entry.addresses()).toList());
        }
    }

    @Override
    public void close() {
        Thread running = thread;
        if (running != null) {
            running.interrupt();
        }
    }
}
