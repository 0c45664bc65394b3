package io.pgbaton.coordinator.migration;

import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.operations.migration.Migration;
import java.util.ArrayList;
import java.util.List;
import org.jboss.logging.Logger;

/**
 * Maintains the guard while pgbaton manages a former Patroni cluster, and reports agents that were
 * started again.
 */
final class GuardWatch {

    private static final Logger LOG = Logger.getLogger(GuardWatch.class);

    private GuardWatch() {}

    /** Checks Patroni's keys once. May run on any thread. */
    static void check(Store store, LeaderGuard leaderGuard, RecoveryContext context) {
        Key<Migration> key = Migration.key(context.spec().name());
        Versioned<Migration> stored = store.get(key).orElse(null);
        if (stored == null || stored.value().phase() != Migration.Phase.PGBATON) {
            return;
        }
        Migration migration = stored.value();
        PatroniKeys keys = new PatroniKeys(store, MigrationRound.patroniOf(migration));
        boolean ours = !keys.belongToOtherThan(migration.origin().system());
        Alert alert = Alert.ofCluster(context, AlertKind.PATRONI_RUNNING);
        if (ours && migration.finished() && !keys.state().members().isEmpty()) {
            alert.raise(
                    Severity.CRITICAL,
                    "Patroni is running on %s, although pgbaton manages the cluster. Do not resume it, because it would stop PostgreSQL. Stop it: systemctl disable --now patroni; systemctl mask patroni"
                            .formatted(String.join(", ", keys.state().members().keySet())));
        } else {
            alert.clear();
        }
        if (ours && !keys.guarded()) {
            List<Change<?>> changes = new ArrayList<>(keys.guard());
            // Fails if the cluster has returned to Patroni in the meantime.
            changes.add(Change.replace(key, stored, migration));
            if (store.commit(leaderGuard, changes).isPresent()) {
                LOG.warnf("restored the guard in Patroni's keys cluster=%s", context.spec().name());
            }
        }
    }
}
