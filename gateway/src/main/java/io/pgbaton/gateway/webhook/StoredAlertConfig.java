package io.pgbaton.gateway.webhook;

import io.pgbaton.cluster.domain.FiringAlert;
import io.pgbaton.cluster.spec.InvalidSpec;
import io.pgbaton.cluster.spec.ReceiverSpec;
import io.pgbaton.cluster.spec.ReceiverSpecReader;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.gateway.store.EtcdMirror;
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

    /** Returns the firing alerts of all clusters, by path. */
    static Map<String, FiringAlert> alerts(EtcdMirror mirror) {
        Map<String, FiringAlert> alerts = new TreeMap<>();
        for (Store.RawEntry entry : mirror.entriesWithPrefix(Key.alertsPrefix())) {
            try {
                alerts.put(
                        entry.path().substring(Key.alertsPrefix().length()),
                        mirror.view().read(entry, FiringAlert.class).value());
            } catch (IllegalArgumentException e) {
                LOG.warnf(
                        "cannot parse stored alert key=%s reason=%s", entry.path(), e.getMessage());
            }
        }
        return alerts;
    }
}
