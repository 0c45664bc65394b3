package io.pgbaton.lab.check;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.connect.node.Sql;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.server.CommandJvm;
import io.pgbaton.lab.server.PostgresPrograms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates typical PostgreSQL servers that pgbaton does not manage, using initdb, pg_basebackup and
 * PostgreSQL's default settings. Each server has its own network namespace, so its outgoing
 * connections come from the address on which it listens.
 */
final class UnmanagedServers implements AutoCloseable {

    static final String PASSWORD = "it's a secret";

    private static final String BRIDGE = "strangers";

    private final RunFolder run = RunFolder.create();
    private final List<UnmanagedServer> servers = new ArrayList<>();
    private final int major;

    /**
     * Returns a factory for servers of the given major version. Skips the test if that version is
     * not installed, or if the tests do not run in their own network namespace.
     */
    static UnmanagedServers of(int major) {
        assumeTrue(
                "own".equals(System.getenv("PGBATON_NETWORK")),
                "the tests have no network of their own");
        assumeTrue(
                Files.isExecutable(UnmanagedServer.programs(major).resolve("postgres")),
                "this machine has no PostgreSQL " + major);
        return new UnmanagedServers(major);
    }

    private UnmanagedServers(int major) {
        this.major = major;
        Commands.run("ip", "link", "add", BRIDGE, "type", "bridge");
        Commands.run("ip", "address", "add", UnmanagedServer.NETWORK + "254/24", "dev", BRIDGE);
        Commands.run("ip", "link", "set", BRIDGE, "up");
    }

    /**
     * Starts a primary with the roles {@code postgres}, {@code repl}, {@code watcher} (a member of
     * pg_monitor) and {@code app}.
     */
    UnmanagedServer primary(String... settings) {
        UnmanagedServer server = host();
        server.run(
                "initdb",
                "--no-sync",
                "--auth-host=scram-sha-256",
                "--auth-local=peer",
                "-D",
                server.data());
        server.append(
                "postgresql.conf",
                "listen_addresses = '*'",
                "unix_socket_directories = '.'",
                "fsync = off",
                "autovacuum = off");
        // Each base backup ends with a checkpoint, which would remove WAL that a standby needs.
        server.append("postgresql.conf", "wal_keep_size = 256MB");
        if (major >= PostgresPrograms.OLDEST) {
            server.append("postgresql.conf", "shared_preload_libraries = pgbaton_commit_guard");
        }
        server.append("postgresql.conf", settings);
        server.append(
                "pg_hba.conf",
                "host all,replication all " + UnmanagedServer.NETWORK + "0/24 scram-sha-256");
        server.start();
        server.sql(
                """
                alter role postgres password %1$s; create role repl login replication password %1$s;
                create role watcher login password %1$s in role pg_monitor; create role app login password %1$s;
                create table orders (id int)
                """
                        .formatted(Sql.literal(PASSWORD)));
        return server;
    }

    /** Starts a standby, and waits until it streams with its name as application_name. */
    UnmanagedServer standby(UnmanagedServer upstream, String... settings) {
        UnmanagedServer server = host();
        server.run(
                "pg_basebackup",
                "--no-sync",
                "--checkpoint=fast",
                "-R",
                "-d",
                conninfo(upstream, server.name()),
                "-D",
                server.data());
        server.append("postgresql.auto.conf", settings);
        server.start();
        upstream.await(
                "exists (select from pg_stat_replication where replay_lsn is not null and state = 'streaming' and application_name = '%s')"
                        .formatted(server.name()));
        return server;
    }

    static String conninfo(UnmanagedServer upstream, String standby) {
        return "host=%s user=repl password=%s application_name=%s"
                .formatted(upstream.address(), Sql.conninfoValue(PASSWORD), standby);
    }

    /** Creates a host on which no server is running yet. */
    UnmanagedServer host() {
        UnmanagedServer server = new UnmanagedServer(servers.size() + 1, major, run, BRIDGE);
        servers.add(server);
        return server;
    }

    /** Runs {@code pgbaton check} with the given arguments, and with the password in PGPASSWORD. */
    CheckResult check(String... command) {
        return CheckResult.by(jvm(), PASSWORD, command);
    }

    CheckResult checkWithoutPassword(String... command) {
        return CheckResult.by(jvm(), "", command);
    }

    CommandJvm jvm() {
        return new CommandJvm(Path.of("..").toAbsolutePath().normalize(), run);
    }

    @Override
    public void close() {
        servers.forEach(UnmanagedServer::kill);
        Commands.run("ip", "link", "delete", BRIDGE);
        run.deleteDataAndOldRuns();
    }
}
