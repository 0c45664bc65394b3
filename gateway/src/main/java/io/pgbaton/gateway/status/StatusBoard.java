package io.pgbaton.gateway.status;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.gateway.store.EtcdMirror;
import io.pgbaton.operations.status.ClusterStatus;
import io.pgbaton.operations.status.StatusReader;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Provides each cluster's status, as in {@code pgbaton status --json}. It reads only the {@link
 * EtcdMirror} and the {@link CachedMonitors}, so additional clients cause no additional requests to
 * etcd or the monitors.
 */
public final class StatusBoard {

    private static final Set<String> DECLARES = Set.of("spec", "file", "topology");

    private final EtcdMirror mirror;
    private final Store view;
    private final CachedMonitors monitors;
    private final InstantSource clock;

    public StatusBoard(EtcdMirror mirror, StatusReader.Monitors monitors, InstantSource clock) {
        this.mirror = mirror;
        this.view = mirror.view();
        this.monitors = new CachedMonitors(monitors, this::roleMoves);
        this.clock = clock;
    }

    /** Returns the names of all clusters, sorted. */
    public Set<String> clusters() {
        Set<String> names = new TreeSet<>();
        for (Store.RawEntry entry : mirror.entriesWithPrefix(Key.clustersPrefix())) {
            String[] parts = entry.path().substring(Key.clustersPrefix().length()).split("/", 2);
            if (parts.length == 2 && DECLARES.contains(parts[1])) {
                names.add(parts[0]);
            }
        }
        return names;
    }

    /** Returns the statuses of all clusters. */
    public List<ClusterStatus> statuses() {
        if (!mirror.isReachable()) {
            return reader().readWithoutEtcd(monitorAddresses(), null);
        }
        List<ClusterStatus> all = new ArrayList<>();
        clusters().forEach(cluster -> all.add(reader().read(view, cluster)));
        return all;
    }

    /** Returns the status of one cluster, or empty if no cluster of that name is known. */
    public Optional<ClusterStatus> status(String cluster) {
        if (!mirror.isReachable()) {
            return reader().readWithoutEtcd(monitorAddresses(), cluster).stream().findFirst();
        }
        return clusters().contains(cluster)
                ? Optional.of(reader().read(view, cluster))
                : Optional.empty();
    }

    /** Returns the journal of the failover or switchover in progress, or else of the latest one. */
    public @Nullable Journal recovery(String cluster) {
        return view.get(Key.recovery(cluster)).map(found -> found.value()).orElse(null);
    }

    private StatusReader reader() {
        return new StatusReader(monitors, clock.instant());
    }

    /** Returns the addresses of the health-monitors, as last read from etcd. */
    private List<String> monitorAddresses() {
        return view.list(Key.monitorsPrefix()).entries().stream()
                .map(entry -> view.read(entry, Member.class).value().address())
                .toList();
    }

    private boolean roleMoves() {
        return clusters().stream()
                .map(this::recovery)
                .anyMatch(journal -> journal != null && !journal.phase().terminal());
    }
}
