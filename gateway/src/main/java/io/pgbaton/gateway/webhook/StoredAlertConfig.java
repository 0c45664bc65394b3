package io.pgbaton.gateway.webhook;

import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.spec.InvalidSpec;
import io.pgbaton.cluster.spec.ReceiverSpec;
import io.pgbaton.cluster.spec.ReceiverSpecReader;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.operations.mirror.EtcdMirror;
import io.pgbaton.operations.receivers.ReceiverKeys;
import java.util.Map;
import java.util.TreeMap;
import org.jboss.logging.Logger;

/** Reads the declared receivers and the firing alerts from the cached copy of etcd. */
final class StoredAlertConfig {

    private static final Logger LOG = Logger.getLogger(StoredAlertConfig.class);

    private StoredAlertConfig() {}

    /** Returns the declared receivers, by name. */
    static Map<String, ReceiverSpec> receivers(EtcdMirror mirror) {
        Map<String, ReceiverSpec> declared = new TreeMap<>();
        for (Store.RawEntry entry : mirror.entriesWithPrefix(ReceiverKeys.declaredPrefix())) {
            try {
                String yaml = mirror.view().read(entry, StoredSpec.class).value().yaml();
                ReceiverSpec receiver = ReceiverSpecReader.readStored(yaml);
                declared.put(receiver.name(), receiver);
            } catch (InvalidSpec | IllegalArgumentException e) {
                LOG.warnf(
                        "cannot parse stored receiver key=%s reason=%s",
                        entry.path(), e.getMessage());
            }
        }
        return declared;
    }

    /**
     * Returns the firing alerts of all clusters, by path.
     *
     * @param delivered the alerts as last delivered to a receiver. One whose key can no longer be
     *     parsed stays firing, because it is not known to be resolved.
     */
    static Map<String, FiringAlert> alerts(EtcdMirror mirror, Map<String, FiringAlert> delivered) {
        Map<String, FiringAlert> alerts = new TreeMap<>();
        for (Store.RawEntry entry : mirror.entriesWithPrefix(Key.alertsPrefix())) {
            String path = entry.path().substring(Key.alertsPrefix().length());
            try {
                alerts.put(path, mirror.view().read(entry, FiringAlert.class).value());
            } catch (IllegalArgumentException e) {
                FiringAlert last = delivered.get(path);
                if (last != null) {
                    alerts.put(path, last);
                }
                LOG.warnf(
                        "cannot parse stored alert key=%s reason=%s", entry.path(), e.getMessage());
            }
        }
        return alerts;
    }
}
