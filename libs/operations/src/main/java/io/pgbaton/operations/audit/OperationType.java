package io.pgbaton.operations.audit;

import io.pgbaton.cluster.domain.request.OperatorRequest;
import io.pgbaton.cluster.domain.request.RunKind;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.Key;
import java.util.Arrays;
import java.util.Optional;

/**
 * The types of operation in the audit log. The labels are stored and published, and must not
 * change.
 */
public enum OperationType {
    SWITCHOVER("switchover"),
    FAILOVER("failover"),
    RESTART("restart"),
    BACKUP("backup"),
    DRILL("drill"),
    SITE_TAKE("site-take"),
    RESTORE("restore"),
    UPGRADE_START("major-upgrade-start"),
    UPGRADE_SWITCHOVER("major-upgrade-switchover"),
    UPGRADE_SWITCHBACK("major-upgrade-switchback"),
    UPGRADE_CANCEL("major-upgrade-cancel"),
    UPGRADE_FINISH("major-upgrade-finish"),
    HOLD("hold"),
    RELEASE("release"),
    CANCEL("cancel"),
    RESTORE_CONFIRM("restore-confirm"),
    SITE_ACK("site-ack"),
    ALLOW_START("node-allow-start"),
    APPLY("apply"),
    ADOPTION("adoption"),
    MIGRATE("migrate"),
    CLUSTER_REMOVE("cluster-remove"),
    KEYS_RESTORE("keys-restore"),
    RECEIVER_REMOVE("receiver-remove"),
    TOKEN_ADD("token-add"),
    TOKEN_REVOKE("token-revoke");

    private final String label;

    OperationType(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    /** Returns the type with this label; empty if a later version has introduced it. */
    public static Optional<OperationType> labeled(String label) {
        return Arrays.stream(values()).filter(type -> type.label.equals(label)).findFirst();
    }

    /**
     * Returns the key in which a service reports on the operation; empty if no service is involved.
     */
    public Optional<Key<? extends OperatorRequest>> requestKey(String cluster) {
        return switch (this) {
            case SWITCHOVER -> Optional.of(Key.switchover(cluster));
            case FAILOVER -> Optional.of(Key.failover(cluster));
            case RESTART -> Optional.of(Key.restart(cluster));
            case BACKUP -> Optional.of(BackupKeys.run(cluster, RunKind.BACKUP));
            case DRILL -> Optional.of(BackupKeys.run(cluster, RunKind.DRILL));
            case SITE_TAKE -> Optional.of(Key.siteTake(cluster));
            case RESTORE -> Optional.of(Key.restoration(cluster));
            case UPGRADE_START,
                    UPGRADE_SWITCHOVER,
                    UPGRADE_SWITCHBACK,
                    UPGRADE_CANCEL,
                    UPGRADE_FINISH ->
                    Optional.of(Key.majorUpgrade(cluster));
            default -> Optional.empty();
        };
    }
}
