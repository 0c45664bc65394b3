package io.pgbaton.gateway.webhook;

import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.operations.alerts.AlertBoard;
import io.pgbaton.operations.alerts.AlertClock;
import io.pgbaton.operations.mirror.EtcdMirror;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Raises the alert no-decider while a cluster has no active failover-coordinator. The coordinators
 * detect other problems, but only the gateway can detect that they are all down.
 */
final class DeciderWatch implements AutoCloseable {

    /**
     * How long a cluster may be without a decider before the alert fires. An election takes less
     * time.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final Store store;
    private final EtcdMirror mirror;
    private final @Nullable LeaderGuard leaderGuard;
    private final InstantSource clock;
    private final Map<String, AlertBoard> boards = new HashMap<>();
    private final Map<String, Instant> missingSince = new HashMap<>();

    /**
     * @param leaderGuard the fence of the gateway that is elected to send alerts; null for unfenced
     *     writes
     */
    DeciderWatch(
            Store store,
            EtcdMirror mirror,
            @Nullable LeaderGuard leaderGuard,
            InstantSource clock) {
        this.store = store;
        this.mirror = mirror;
        this.leaderGuard = leaderGuard;
        this.clock = clock;
    }

    /**
     * Checks each adopted cluster. Does nothing while etcd is unreachable, because the deciders are
     * then unknown.
     */
    void check() {
        if (mirror.isReachable()) {
            adopted().forEach(this::check);
        }
    }

    private void check(String cluster) {
        AlertBoard board =
                boards.computeIfAbsent(
                        cluster, name -> new AlertBoard(store, name, leaderGuard, event -> {}));
        Instant now = clock.instant();
        if (!mirror.entriesWithPrefix(Key.decider(cluster).path()).isEmpty()) {
            missingSince.remove(cluster);
            board.clear(cluster, AlertKind.NO_DECIDER.label(), now);
        } else if (!now.isBefore(
                missingSince
                        .computeIfAbsent(cluster, name -> now)
                        .plus(AlertClock.toRealTime(TIMEOUT)))) {
            board.open(
                    new AlertOpened(
                            cluster,
                            cluster,
                            AlertKind.NO_DECIDER.label(),
                            Severity.CRITICAL.label(),
                            "no failover-coordinator manages %s: a failed primary will not be replaced, and other problems go undetected; start a failover-coordinator"
                                    .formatted(cluster),
                            AlertKind.NO_DECIDER.runbook(),
                            now));
        }
    }

    private Set<String> adopted() {
        Set<String> names = new TreeSet<>();
        String prefix = Key.clustersPrefix();
        mirror.entriesWithPrefix(prefix).stream()
                .map(entry -> entry.path().substring(prefix.length()).split("/"))
                .filter(parts -> parts.length == 2 && parts[1].equals("topology"))
                .forEach(parts -> names.add(parts[0]));
        return names;
    }

    @Override
    public void close() {
        boards.values().forEach(AlertBoard::close);
    }
}
