package io.pgbaton.gateway.status;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.domain.request.RunKind;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeState;
import io.pgbaton.operations.mirror.EtcdMirror;
import io.pgbaton.operations.status.ClusterStatus;
import io.pgbaton.operations.status.Headline;
import io.pgbaton.operations.status.StatusReader;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Provides each cluster's status, as in {@code pgbaton status --json}. It reads only the {@link
 * EtcdMirror} and the {@link CachedMonitors}, so additional clients cause no additional requests to
 * etcd or the monitors. A cluster whose data cannot be read has an {@link UnknownStatus}, and does
 * not affect the others. Thread-safe.
 */
public final class StatusBoard {

    private static final Logger LOG = Logger.getLogger(StatusBoard.class);
    private static final Set<String> DECLARES = Set.of("spec", "file", "topology");

    private final EtcdMirror mirror;
    private final Store view;
    private final CachedMonitors monitors;
    private final InstantSource clock;
    private final Map<String, Instant> unknownSince = new ConcurrentHashMap<>();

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
        unknownSince.keySet().retainAll(clusters());
        List<ClusterStatus> all = new ArrayList<>();
        clusters().forEach(cluster -> all.add(readOrUnknown(cluster)));
        return all;
    }

    /** Returns the status of one cluster, or empty if no cluster of that name is known. */
    public Optional<ClusterStatus> status(String cluster) {
        if (!mirror.isReachable()) {
            return reader().readWithoutEtcd(monitorAddresses(), cluster).stream().findFirst();
        }
        return clusters().contains(cluster)
                ? Optional.of(readOrUnknown(cluster))
                : Optional.empty();
    }

    /**
     * Returns the journal of the failover or switchover in progress, or else of the latest one.
     * Returns null if there is none or it cannot be parsed; the cluster's status reports the
     * latter.
     */
    public @Nullable Journal recovery(String cluster) {
        try {
            return view.get(Key.recovery(cluster))
                    .map(Versioned::value)
                    .filter(journal -> journal.phase() != null)
                    .orElse(null);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /**
     * Returns an alert for each cluster whose data cannot be read, by path relative to the prefix
     * of all alerts. Sends no requests to etcd or the monitors.
     */
    public Map<String, FiringAlert> unknownStatusAlerts() {
        Map<String, FiringAlert> alerts = new TreeMap<>();
        for (String cluster : clusters()) {
            try {
                read(
                        new StatusReader(addresses -> Map.of(), clock.instant()),
                        mirror.viewWithoutMembers(),
                        cluster);
            } catch (RuntimeException e) {
                FiringAlert alert = recordFailure(cluster, e);
                alerts.put(cluster + "/" + alert.alert() + "/" + alert.subject(), alert);
            }
        }
        return alerts;
    }

    /** Returns the latest state that each node of a cluster has reported, by node name. */
    public Map<String, NodeState> nodeStates(String cluster) {
        Map<String, NodeState> states = new TreeMap<>();
        List<NodeObserved> oldestFirst =
                monitors.ask(monitorAddresses()).values().stream()
                        .flatMap(report -> report.nodes().stream())
                        .filter(seen -> seen.cluster().equals(cluster))
                        .sorted(Comparator.comparing(NodeObserved::at))
                        .toList();
        for (NodeObserved seen : oldestFirst) {
            NodeState state = seen.state();
            if (state != null) {
                states.put(seen.node(), state);
            }
        }
        return states;
    }

    private ClusterStatus readOrUnknown(String cluster) {
        try {
            return read(reader(), view, cluster);
        } catch (RuntimeException e) {
            return UnknownStatus.of(
                    recordFailure(cluster, e), readableAlerts(cluster), clock.instant());
        }
    }

    private ClusterStatus read(StatusReader reader, Store store, String cluster) {
        ClusterStatus status = reader.read(store, cluster);
        // The console and the metrics need these too, so a failure must show in the status.
        Headline.of(status);
        for (RunKind kind : RunKind.values()) {
            store.get(BackupKeys.run(cluster, kind));
            store.get(BackupKeys.succeeded(cluster, kind));
        }
        unknownSince.remove(cluster);
        return status;
    }

    private FiringAlert recordFailure(String cluster, RuntimeException failure) {
        Instant now = clock.instant();
        Instant since = unknownSince.putIfAbsent(cluster, now);
        if (since == null) {
            LOG.warnf(failure, "cannot read cluster status cluster=%s", cluster);
        }
        return UnknownStatus.alert(cluster, failure, since == null ? now : since);
    }

    private List<FiringAlert> readableAlerts(String cluster) {
        List<FiringAlert> alerts = new ArrayList<>();
        for (Store.RawEntry entry : mirror.entriesWithPrefix(Key.alertsPrefix(cluster))) {
            try {
                alerts.add(view.read(entry, FiringAlert.class).value());
            } catch (IllegalArgumentException e) {
                LOG.debugf("cannot parse stored alert key=%s", entry.path());
            }
        }
        return alerts;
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
