package io.pgbaton.lab.server;

import io.pgbaton.lab.host.Launch;
import java.net.InetSocketAddress;
import java.util.List;

/**
 * The pgBackRest TLS server through which a backup-scheduler on another host reads a node's files.
 */
public record PgBackRestServer(PostgresServer node, ArchiveRepository repository)
        implements Server {
    private static final int PORT = 8432;

    @Override
    public String name() {
        return "pgbackrest-" + node.name();
    }

    @Override
    public String host() {
        return node.name();
    }

    @Override
    public List<InetSocketAddress> addresses() {
        return List.of(new InetSocketAddress(node.address(), PORT));
    }

    @Override
    public void prepare() {}

    @Override
    public Launch launch() {
        return Launch.asPostgres(
                        List.of(
                                "pgbackrest",
                                "--config=" + repository.nodesFile(),
                                "--tls-server-address=" + node.address(),
                                "server"))
                // pgBackRest puts lock files in /tmp, regardless of its configuration.
                .withOwnTmp();
    }

    @Override
    public boolean ready() {
        return Endpoints.open(addresses().getFirst());
    }
}
