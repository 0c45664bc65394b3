package io.pgbaton.coordinator.adapter;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.RestoredKeysFlag;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Marks a cluster's data in etcd as outdated if this process has seen newer data there. The nodes'
 * promises reveal a later epoch, but only a coordinator can know that the quorum rule has grown
 * within the same epoch.
 */
public final class EtcdDataLossMarker {

    private static final Logger LOG = Logger.getLogger(EtcdDataLossMarker.class);

    private final Store store;
    private final String instance;
    private final Clock clock;

    public EtcdDataLossMarker(Store store, String instance, Clock clock) {
        this.store = store;
        this.instance = instance;
        this.clock = clock;
    }

    /**
     * Handles data loss in etcd for one cluster: writes the key {@code put-back} if etcd has an
     * older copy, or raises an alert if the topology is missing.
     *
     * @param before the cluster's data before the loss
     */
    public void mark(ClusterView before) {
        Versioned<Topology> known = before.topology();
        Optional<Topology> found = store.get(Key.topology(before.name())).map(Versioned::value);
        if (known != null && found.isEmpty()) {
            writeDataLossAlert(before.name(), known.value());
        }
        if (known == null
                || found.isEmpty()
                || found.get().epoch().compareTo(known.value().epoch()) > 0) {
            return;
        }
        Instant now = clock.instant();
        RestoredKeysFlag mark = new RestoredKeysFlag(instance, now, found.get().since());
        boolean first =
                store.commit(null, List.of(Change.create(Key.putBack(before.name()), mark)))
                        .isPresent();
        LOG.warnf(
                "etcd has an outdated copy of the cluster's data cluster=%s marked=%s",
                before.name(), first);
    }

    /**
     * Writes the alert directly to etcd. Readers of the alerts find it there, although etcd no
     * longer has the cluster.
     */
    private void writeDataLossAlert(String cluster, Topology known) {
        FiringAlert alert =
                new FiringAlert(
                        cluster,
                        AlertKind.ETCD_LOST.label(),
                        Severity.CRITICAL,
                        "etcd has lost all data for cluster %s, whose primary was %s in epoch %s; there is no failover if the primary dies. Run pgbaton keys restore FILE, then pgbaton apply -f FILE --recover %s"
                                .formatted(cluster, known.primary(), known.epoch(), cluster),
                        AlertKind.ETCD_LOST.runbook(),
                        clock.instant());
        boolean first =
                store.commit(
                                null,
                                List.of(
                                        Change.create(
                                                Key.alert(
                                                        cluster,
                                                        AlertKind.ETCD_LOST.label(),
                                                        cluster),
                                                alert)))
                        .isPresent();
        LOG.errorf("etcd has lost all data for a cluster cluster=%s alerted=%s", cluster, first);
    }
}
