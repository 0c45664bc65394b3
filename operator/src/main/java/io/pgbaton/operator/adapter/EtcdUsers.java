package io.pgbaton.operator.adapter;

import io.pgbaton.cluster.relay.EventQueue;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.Configurator;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.connect.etcd.EtcdAccounts;
import io.pgbaton.connect.etcd.EtcdAccounts.Grant;
import io.pgbaton.operations.adapter.GatewayAccount;
import io.pgbaton.operations.audit.AuditKeys;
import io.pgbaton.operations.pod.PodReport;
import io.pgbaton.operator.objects.Names;
import java.util.List;
import java.util.stream.Stream;

/** Defines who may access which keys in etcd (docs/design/decisions/0136). */
public record EtcdUsers(EtcdAccounts accounts) {

    /**
     * The user of the operator, and of the etcd members, which add a member again after it has lost
     * its volume.
     */
    public static final String MEMBERS = "pgbaton-etcd";

    /** The user of the coordinators and health-monitors. */
    public static final String SERVICES = "pgbaton-services";

    public void ensureControlPlane() {
        accounts.ensureAdministrator(MEMBERS);
        accounts.ensureUser(SERVICES, List.of(writeBelow("/pgbaton/")));
        GatewayAccount.ensure(accounts);
        accounts.enableAuthentication();
    }

    /**
     * Creates the users of a cluster's pods. They cannot write the cluster file, which names the
     * files whose passwords the shared services send.
     */
    public void ensureCluster(Names names) {
        // Without authentication, a pod's certificate would give it access to all keys.
        ensureControlPlane();
        String cluster = names.cluster();
        GatewayAccount.allow(accounts, cluster);
        String own = Key.clusterPrefix(cluster);
        // Every client reads the key Key.ROOT to check that etcd has a quorum.
        List<Grant> reads = List.of(new Grant(Key.ROOT, false, false), new Grant(own, true, false));
        Stream<Grant> nodes =
                Stream.of(
                        writeBelow(Key.rejoinsPrefix(cluster)),
                        writeBelow(Key.rejoining(cluster, "").path()),
                        writeBelow(Key.startToken(cluster, "").path()),
                        writeBelow(Key.restoredPrefix(cluster)),
                        writeBelow(Key.upgradedPrefix(cluster)),
                        writeBelow(PodReport.prefix(cluster)),
                        // A primary whose pod is stopped requests a switchover, which is audited.
                        new Grant(Key.switchover(cluster).path(), false, true),
                        writeBelow(AuditKeys.ENTRIES + cluster + "/"),
                        writeBelow(AuditKeys.QUEUE + cluster + "/"));
        Stream<Grant> pools =
                Stream.of(
                                Key.poolsPrefix(cluster),
                                Key.pausesPrefix(cluster),
                                EventQueue.POOLS.prefix(cluster),
                                Key.poolClaim(cluster, "").path(),
                                Key.byHand(cluster, "").path(),
                                Key.configurator(Configurator.idPrefix(cluster)).path(),
                                Key.knownConfigurator(Configurator.idPrefix(cluster)).path())
                        .map(EtcdUsers::writeBelow);
        // The scheduler stores the result of a requested backup in the audit log. It cannot change
        // the coordinator's alerts.
        Stream<Grant> backups =
                Stream.concat(
                        Stream.of(
                                writeBelow(BackupKeys.prefix(cluster)),
                                writeBelow(EventQueue.BACKUPS.prefix(cluster)),
                                writeBelow(AuditKeys.ENTRIES + cluster + "/"),
                                new Grant(Key.alertsPrefix(cluster), true, false)),
                        EventQueue.SCHEDULER_ALERTS.stream()
                                .map(alert ->
                                        new Grant(
                                                Key.alert(cluster, alert, cluster).path(),
                                                false,
                                                true)));
        accounts.ensureUser(names.backupUser(), Stream.concat(reads.stream(), backups).toList());
        accounts.ensureUser(names.nodeUser(), Stream.concat(reads.stream(), nodes).toList());
        accounts.ensureUser(names.poolUser(), Stream.concat(reads.stream(), pools).toList());
    }

    public void deleteCluster(Names names) {
        accounts.deleteUser(names.nodeUser());
        accounts.deleteUser(names.poolUser());
        accounts.deleteUser(names.backupUser());
    }

    private static Grant writeBelow(String prefix) {
        return new Grant(prefix, true, true);
    }
}
