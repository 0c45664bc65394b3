package io.pgbaton.lab.server;

import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.Launch;
import io.pgbaton.lab.host.Machine;
import io.pgbaton.lab.host.Priority;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.server.Secrets.Role;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * A PostgreSQL node, either in plain streaming replication or managed by Patroni.
 *
 * @param name the node's name, which is also its cluster_name and its application_name as a standby
 * @param upstream the address of the node that it initially streams from; empty for the first
 *     primary
 * @param patroni the etcd endpoints for its Patroni, or null if the lab runs PostgreSQL directly
 * @param small whether it is one of many nearly idle nodes
 */
public record PostgresServer(
        String name,
        String address,
        Optional<String> upstream,
        @Nullable String patroni,
        boolean small,
        Secrets secrets,
        RunFolder run)
        implements Server {
    /** The port of every node. */
    public static final int PORT = Machine.port(5432);

    @Override
    public String host() {
        return name;
    }

    @Override
    public List<InetSocketAddress> addresses() {
        return List.of(new InetSocketAddress(address, PORT));
    }

    @Override
    public void prepare() {
        Path directory = run.make(run.of(name));
        run.make(sockets());
        if (patroni != null) {
            prepareForPatroni(directory, patroni);
            return;
        }
        copyTemplate();
        configure();
        if (upstream.isPresent()) {
            write("standby.signal", "");
            // Use the same file as pg_basebackup -R, so that ALTER SYSTEM replaces the setting.
            write(
                    "postgresql.auto.conf",
                    PostgresSettings.primaryConnection(
                            name, new LabNames(run).in(upstream.get()), secrets.passFile()));
        }
        Machine.giveToPostgres(directory);
    }

    /**
     * Prepares a node for Patroni. Only the first node gets data; Patroni clones the others from
     * it.
     */
    private void prepareForPatroni(Path directory, String etcd) {
        ArchiveRepository repository = new ArchiveRepository(run);
        if (upstream.isEmpty()) {
            copyTemplate();
            write(
                    "patroni.dynamic.json",
                    PatroniSettings.dynamic(
                            new BusyProfile(run).settings() + repository.settingsForPatroni()));
        }
        Path passFile = directory.resolve("pgpass");
        Secrets.writePrivately(
                patroniFile(), PatroniSettings.node(this, etcd, data(), sockets(), passFile), true);
        Machine.giveToPostgres(directory);
        if (upstream.isEmpty() && repository.exists()) {
            repository.createStanza(data());
        }
    }

    /**
     * Replaces this stopped node's data with a base backup of another node, and makes it a standby
     * of that node.
     */
    public void reclone(PostgresServer from) {
        BaseBackup.take(this, from, data());
        configure();
        Machine.giveToPostgres(data());
    }

    @Override
    public Launch launch() {
        if (patroni != null) {
            return Launch.asPostgres(List.of("patroni", patroniFile().toString()))
                    .with(Priority.DATABASE);
        }
        List<String> command = new ArrayList<>(List.of(programs() + "postgres"));
        command.addAll(configuration().serverOptions());
        return Launch.asPostgres(command).with(small ? Priority.USUAL : Priority.DATABASE);
    }

    /** Returns whether the server responds to a login. A rejected password also counts as ready. */
    @Override
    public boolean ready() {
        if (!Endpoints.open(addresses().getFirst())) {
            return false;
        }
        try (Connection connection = connect(Role.CONTROL, "postgres")) {
            return connection.isValid(1);
        } catch (SQLException e) {
            return "28P01".equals(e.getSQLState());
        }
    }

    /** Patroni starts an old primary only after its crash recovery and rewind. */
    @Override
    public Duration startTimeout() {
        return patroni != null && new BusyProfile(run).enabled()
                ? Duration.ofMinutes(8)
                : Server.super.startTimeout();
    }

    /**
     * Returns SIGINT for PostgreSQL's fast shutdown, or SIGTERM for Patroni, which then performs a
     * fast shutdown itself.
     */
    @Override
    public String stopSignal() {
        return patroni == null ? "INT" : "TERM";
    }

    /**
     * Sets this run's passwords for all roles. Call this on the first primary once it is running.
     */
    public void setPasswords() {
        if (patroni != null) {
            Await.until(name + " to be promoted by Patroni", startTimeout(), this::writable);
        }
        StringBuilder statements = new StringBuilder();
        for (Role role : Role.values()) {
            statements.append(
                    "ALTER ROLE %s PASSWORD '%s';\n".formatted(role.user(), secrets.scram(role)));
        }
        asSuperuser(statements.toString());
    }

    /**
     * Removes the System V shared memory segment that this node's server has left after it was
     * killed. In the toolbox, such segments disappear with the IPC namespace.
     */
    public void removeSharedMemory() {
        if (Machine.privileged()) {
            return;
        }
        try {
            // The seventh line has the segment's key and id (PostgreSQL's pidfile.h).
            Files.readAllLines(data().resolve("postmaster.pid")).stream()
                    .skip(6)
                    .findFirst()
                    .map(line -> line.strip().split(" ", -1)[0])
                    .ifPresent(key -> Commands.run("ipcrm", "--shmem-key", key));
        } catch (IOException | LabFailure e) {
            // The server was stopped cleanly, or the segment is already gone.
        }
    }

    /** Runs statements in database postgres as the superuser, over this node's own socket. */
    public void asSuperuser(String statements) {
        Commands.runAsPostgres(
                statements,
                List.of(
                        programs() + "psql",
                        "--no-psqlrc",
                        "--quiet",
                        "--set=ON_ERROR_STOP=1",
                        "--host=" + new LocalSocket(sockets()).host(),
                        "--port=" + PORT,
                        "--username=postgres",
                        "--dbname=postgres"));
    }

    /** Connects directly to this node, bypassing the pools. */
    public Connection connect(Role role, String database) throws SQLException {
        return connect(role, database, new Properties());
    }

    /** Connects directly to this node, with driver properties that override the defaults. */
    public Connection connect(Role role, String database, Properties extra) throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("user", role.user());
        properties.setProperty("password", secrets.password(role));
        properties.setProperty("connectTimeout", "1");
        properties.setProperty("loginTimeout", "2");
        properties.setProperty("socketTimeout", "30");
        properties.setProperty("ApplicationName", "pgbaton-lab");
        tls().set(properties);
        properties.putAll(extra);
        return DriverManager.getConnection(
                "jdbc:postgresql://" + address + ":" + PORT + "/" + database, properties);
    }

    private boolean writable() {
        try {
            asSuperuser("DO $$ BEGIN IF pg_is_in_recovery() THEN RAISE 'standby'; END IF; END $$");
            return true;
        } catch (LabFailure e) {
            return false;
        }
    }

    private Path patroniFile() {
        return run.of(name).resolve("patroni.yml");
    }

    private void configure() {
        configuration()
                .write(
                        settings(),
                        PostgresSettings.access(tls().demanded())
                                + new ArchiveRepository(run).access());
    }

    private ConfigurationFiles configuration() {
        return new ConfigurationFiles(data(), new BusyProfile(run).enabled());
    }

    private String settings() {
        return PostgresSettings.configuration(name, address, sockets())
                + (new PostgresPrograms(run).hasCommitGuard()
                        ? ""
                        : "shared_preload_libraries = ''\n")
                + (small ? PostgresSettings.SMALL_NODE_SETTINGS : "")
                + new BusyProfile(run).settings()
                + tls().node(name)
                + new ArchiveRepository(run).settings("");
    }

    /** Returns the directory of the PostgreSQL programs, with a trailing slash. */
    String programs() {
        return new PostgresPrograms(run).folder();
    }

    private void copyTemplate() {
        new PostgresTemplate(programs(), new BusyProfile(run).segmentMegabytes()).copyTo(data());
        new DataChecksums(run).applyTo(data());
    }

    private PostgresTls tls() {
        return new PostgresTls(run);
    }

    private Path data() {
        return run.of(name).resolve("data");
    }

    private Path sockets() {
        return run.of(name).resolve("sockets");
    }

    private void write(String file, String text) {
        try {
            Files.writeString(data().resolve(file), text);
        } catch (IOException e) {
            throw new LabFailure("cannot write " + file + " of " + name, "Is the disk full?", e);
        }
    }
}
