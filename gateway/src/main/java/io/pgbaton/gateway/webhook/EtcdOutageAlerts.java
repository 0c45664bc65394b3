package io.pgbaton.gateway.webhook;

import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ReceiverSpec;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.operations.alerts.EtcdAlerts;
import io.pgbaton.operations.mirror.EtcdMirror;
import io.pgbaton.operations.receivers.Delivery;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Notifies receivers when etcd is unreachable, rejects writes or has lost its data. In these cases
 * no sender can be elected or no alert can be stored, so each gateway sends the notification
 * itself, to the receivers that it last read from etcd. A gateway that started while etcd was down
 * knows no receivers.
 */
public final class EtcdOutageAlerts implements AutoCloseable {

    private static final Set<String> FILES = Set.of("spec", "file");
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** The interval between queries of the etcd members' status. */
    private static final Duration STATUS_INTERVAL = Duration.ofSeconds(5);

    /**
     * How long etcd may be unreachable before the alert fires. A leader election or a member's
     * restart takes less time.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final EtcdMirror mirror;
    private final InstantSource clock;
    private final Thread thread;
    private final Remembered remembered = new Remembered();
    private final Workers workers;
    private volatile Set<String> clusters = Set.of();
    private volatile Set<String> demoted = Set.of();
    private volatile boolean lost;
    private volatile @Nullable Instant awaySince;
    private volatile @Nullable FiringAlert problem;
    private @Nullable Instant askedAt;

    public EtcdOutageAlerts(EtcdMirror mirror, Post post, InstantSource clock) {
        this.mirror = mirror;
        this.clock = clock;
        this.workers =
                new Workers(receiver ->
                        new ReceiverWorker(
                                receiver,
                                delivered -> firingAlerts(receiver, delivered),
                                post,
                                remembered,
                                clock));
        this.thread = Thread.ofVirtual().name("store-alarm").unstarted(this::run);
    }

    /** Starts the periodic checks. Does not block. */
    public void start() {
        thread.start();
    }

    @Override
    public void close() {
        thread.interrupt();
    }

    private void run() {
        Wait.repeat(INTERVAL, this::check);
        workers.close();
    }

    /** Checks etcd's state once, and wakes the workers. */
    void check() {
        Instant now = clock.instant();
        if (askedAt == null || !now.isBefore(askedAt.plus(STATUS_INTERVAL))) {
            askedAt = now;
            FiringAlert before = problem;
            problem =
                    EtcdAlerts.of(mirror.view().members(), before == null ? now : before.since())
                            .orElse(null);
        }
        Set<String> declared = declaredClusters();
        if (mirror.isReachable()) {
            awaySince = null;
            boolean before = lost;
            lost = hasLostData(declared);
            // After a data loss, keep the cached receivers for one more round, so that they get the
            // resolution.
            if (!lost && !before) {
                clusters = declared;
                workers.reconcile(StoredAlertConfig.receivers(mirror));
            }
        } else if (mirror.loaded() && awaySince == null) {
            demoted = patroniClusters();
            awaySince = now;
        }
        workers.wake();
    }

    /**
     * Returns the clusters that have a cluster file. Other keys do not count, because coordinators
     * write them even after the file was lost.
     */
    private Set<String> declaredClusters() {
        String prefix = Key.clustersPrefix();
        return mirror.entriesWithPrefix(prefix).stream()
                .map(entry -> entry.path().substring(prefix.length()).split("/"))
                .filter(parts -> parts.length == 2 && FILES.contains(parts[1]))
                .map(parts -> parts[0])
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns whether etcd has lost its data. Until the clusters are recovered, this class may be
     * the only one that notifies the cached receivers.
     */
    private boolean hasLostData(Set<String> declared) {
        return declared.isEmpty()
                || mirror.entriesWithPrefix(Key.alertsPrefix()).stream()
                        .anyMatch(entry ->
                                entry.path().contains("/" + AlertKind.ETCD_LOST.label() + "/"));
    }

    /**
     * Returns the alerts about etcd for this receiver. An outage is one alert, however many
     * clusters the receiver subscribes to.
     */
    private Map<String, FiringAlert> firingAlerts(
            ReceiverSpec receiver, Map<String, FiringAlert> delivered) {
        Map<String, FiringAlert> firing = new TreeMap<>();
        Instant since = awaySince;
        FiringAlert own = problem;
        if (lost) {
            firing.putAll(StoredAlertConfig.alerts(mirror, delivered));
        }
        if (own != null) {
            put(firing, receiver, own);
        } else if (since != null && !clock.instant().isBefore(since.plus(TIMEOUT))) {
            put(firing, receiver, outageAlert(since));
        }
        return firing;
    }

    private void put(Map<String, FiringAlert> firing, ReceiverSpec receiver, FiringAlert alert) {
        clusters.stream()
                .filter(receiver::receivesAlertsOf)
                .findFirst()
                .ifPresent(cluster ->
                        firing.put(cluster + "/" + alert.alert() + "/" + cluster, alert));
    }

    /** Returns the Patroni clusters, whose primary demotes itself when it cannot reach etcd. */
    private Set<String> patroniClusters() {
        return clusters.stream()
                .filter(this::isKnownToUsePatroni)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean isKnownToUsePatroni(String cluster) {
        try {
            return DeclaredFile.of(mirror.view(), cluster)
                    .readIfParsable()
                    .filter(spec -> spec.engine() == ClusterSpec.Engine.PATRONI)
                    .isPresent();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private FiringAlert outageAlert(Instant since) {
        return new FiringAlert(
                "etcd",
                AlertKind.ETCD_AWAY.label(),
                Severity.CRITICAL,
                "etcd is unreachable or has no quorum: no failover is possible for %s, so a failed primary will not be replaced%s; start the etcd members"
                        .formatted(
                                String.join(", ", clusters),
                                demoted.isEmpty()
                                        ? ""
                                        : ". Meanwhile Patroni blocks all writes to %s, unless its failsafe_mode is on"
                                                .formatted(String.join(", ", demoted))),
                AlertKind.ETCD_AWAY.runbook(),
                since);
    }

    /** An in-memory record of the notifications that this process has delivered. */
    private static final class Remembered implements DeliveryLog {

        private final Map<String, Map<String, FiringAlert>> reported = new ConcurrentHashMap<>();

        @Override
        public Map<String, FiringAlert> of(String receiver) {
            return new HashMap<>(reported.getOrDefault(receiver, Map.of()));
        }

        @Override
        public void recordDelivered(String receiver, String path, @Nullable FiringAlert alert) {
            Map<String, FiringAlert> known =
                    reported.computeIfAbsent(receiver, name -> new ConcurrentHashMap<>());
            if (alert == null) {
                known.remove(path);
            } else {
                known.put(path, alert);
            }
        }

        /**
         * Does nothing, because the delivery status would be stored in etcd, which is unavailable.
         */
        @Override
        public void recordStatus(String receiver, Delivery delivery) {}
    }
}
