package io.pgbaton.operations.adapter;

import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.request.RunKind;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.connect.etcd.EtcdAccounts;
import io.pgbaton.connect.etcd.EtcdAccounts.Grant;
import io.pgbaton.operations.audit.AuditKeys;
import io.pgbaton.operations.receivers.ReceiverKeys;
import java.util.List;
import java.util.stream.Stream;

/**
 * The gateways' user in etcd. It reads everything, and writes only the API's requests and the state
 * of alert delivery, so it cannot change a cluster file, a topology or a token.
 */
public final class GatewayAccount {

    /** The user's name, which is the common name of the gateways' certificate. */
    public static final String USER = "pgbaton-gateway";

    private GatewayAccount() {}

    /** Creates the user, with the permissions that belong to no cluster. */
    public static void ensure(EtcdAccounts accounts) {
        accounts.ensureUser(
                USER,
                List.of(
                        new Grant("/pgbaton/", true, false),
                        new Grant(ReceiverKeys.ROOT, true, true),
                        new Grant(AuditKeys.ENTRIES, true, true),
                        new Grant(AuditKeys.QUEUE, true, true)));
    }

    /**
     * Lets the user request and cancel the operations of a cluster, and raise its alert no-decider.
     */
    public static void allow(EtcdAccounts accounts, String cluster) {
        accounts.ensureUser(
                USER,
                Stream.of(
                                Key.switchover(cluster),
                                Key.failover(cluster),
                                Key.restart(cluster),
                                Key.hold(cluster),
                                Key.siteTake(cluster),
                                BackupKeys.run(cluster, RunKind.BACKUP),
                                BackupKeys.run(cluster, RunKind.DRILL),
                                Key.alert(cluster, AlertKind.NO_DECIDER.label(), cluster))
                        .map(key -> new Grant(key.path(), false, true))
                        .toList());
    }
}
