package io.pgbaton.coordinator.alerts;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.util.List;
import org.jboss.logging.Logger;

/**
 * Resolves the alerts whose own check no longer applies and would never resolve them: the node or
 * the backup section was removed from the cluster file, or the node has become the primary. One
 * instance serves one version of the cluster file. Not thread-safe.
 */
final class ObsoleteAlerts {

    private static final Logger LOG = Logger.getLogger(ObsoleteAlerts.class);

    /** The alerts that are normally resolved when the node is seen running as a standby. */
    private static final List<AlertKind> STANDBY_ALERTS =
            List.of(AlertKind.STRAY_PRIMARY, AlertKind.RESTART_NEEDED);

    private static final List<AlertKind> NODE_ALERTS =
            List.of(AlertKind.UNIDENTIFIED_SERVER, AlertKind.DUPLICATE_STANDBY);

    private final Store store;
    private final RecoveryContext context;
    private boolean compared;

    ObsoleteAlerts(Store store, RecoveryContext context) {
        this.store = store;
        this.context = context;
    }

    /**
     * Resolves the obsolete alerts. Call this method only while an epoch is sealed and no recovery
     * or restore is in progress.
     */
    void clear(Topology topology) {
        // etcd has the cluster's data again.
        Alert.ofCluster(context, AlertKind.ETCD_LOST).clear();
        STANDBY_ALERTS.forEach(kind -> Alert.ofNode(context, topology.primary(), kind).clear());
        if (!compared) {
            compareWithClusterFile();
        }
    }

    private void compareWithClusterFile() {
        try {
            store.list(Key.alertsPrefix(context.spec().name())).entries().stream()
                    .map(entry -> store.read(entry, FiringAlert.class).value())
                    .filter(this::isAboutSomethingRemoved)
                    .forEach(alert -> context.events().clearAlert(alert.subject(), alert.alert()));
            compared = true;
        } catch (StoreUnavailable e) {
            LOG.debugf("cannot read the stored alerts cause=%s", e.getMessage());
        }
    }

    private boolean isAboutSomethingRemoved(FiringAlert alert) {
        if (AlertKind.anyMatches(STANDBY_ALERTS, alert)
                || AlertKind.anyMatches(NODE_ALERTS, alert)) {
            return context.spec().node(alert.subject()).isEmpty();
        }
        return context.spec().backup() == null && AlertKind.Page.BACKUPS.describes(alert);
    }
}
