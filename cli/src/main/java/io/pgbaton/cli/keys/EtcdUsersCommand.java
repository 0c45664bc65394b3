package io.pgbaton.cli.keys;

import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.store.Store;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code pgbaton etcd-users}, which the playbook runs. */
@Command(
        name = "etcd-users",
        hidden = true,
        header = "Create etcd's users for the hosts and the gateways, and enable authentication.",
        footer = {
            "# Restrict the gateways of a cluster on three hosts",
            "pgbaton etcd-users --gateway-of main db1 db2 db3"
        })
public final class EtcdUsersCommand implements Callable<Integer> {

    private final Pgbaton root;

    @Option(
            names = "--gateway-of",
            required = true,
            paramLabel = "CLUSTER",
            description = "Let the gateways operate this cluster.")
    private String cluster = "";

    @Parameters(
            paramLabel = "HOST",
            arity = "1..*",
            description = "The common name of a certificate that may do everything.")
    private List<String> hosts = List.of();

    public EtcdUsersCommand(Pgbaton root) {
        this.root = root;
    }

    @Override
    public Integer call() {
        try (Store store = root.store()) {
            root.external().createEtcdUsers(store, hosts, cluster);
        }
        return 0;
    }
}
