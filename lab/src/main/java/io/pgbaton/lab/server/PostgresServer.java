package io.pgbaton.lab.server;

import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.Launch;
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
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * A PostgreSQL node in plain streaming replication, or one that Patroni runs.
 *
 * @param name the node's name; also its cluster_name and its application_name as a standby
 * @param upstream the address of the node it streams from at first; empty for the first primary
 * @param patroni where the Patroni that runs it finds etcd; null: nobody runs it but the lab
 * @param small whether it is one of many that have next to nothing to do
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
    private static final int PORT = 5432;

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
        Path folder = run.make(run.of(name));
        Commands.run(
                "install",
                "-d",
                "-m",
                "755",
                "-o",
                "postgres",
                "-g",
                "postgres",
                sockets().toString());
        if (patroni != null) {
            prepareForPatroni(folder, patroni);
            return;
        }
        template().copyTo(data());
        write("postgresql.conf", settings());
        write(
                "pg_hba.conf",
                PostgresSettings.access(tls().demanded()) + new ArchiveRepository(run).access());
        if (upstream.isPresent()) {
            write("standby.signal", "");
            // Where pg_basebackup -R puts it, so that ALTER SYSTEM replaces it.
            write(
                    "postgresql.auto.conf",
                    PostgresSettings.primaryConnection(
                            name, new LabNames(run).in(upstream.get()), secrets.passFile()));
        }
        Commands.run("chown", "-R", "postgres:postgres", folder.toString());
    }

    /** The others are copied from the first by Patroni itself. */
    private void prepareForPatroni(Path folder, String etcd) {
        if (upstream.isEmpty()) {
            template().copyTo(data());
            write("patroni.dynamic.json", PatroniSettings.dynamic());
        }
        Path passFile = folder.resolve("pgpass");
        Secrets.writePrivately(
                patroniFile(), PatroniSettings.node(this, etcd, data(), sockets(), passFile), true);
        Commands.run("chown", "-R", "postgres:postgres", folder.toString());
    }

    /** Replaces this dead node's data with a base backup of another, as a standby of it. */
    public void reclone(PostgresServer from) {
        BaseBackup.take(this, from, data());
        write("postgresql.conf", settings());
        Commands.run("chown", "-R", "postgres:postgres", data().toString());
    }

    @Override
    public Launch launch() {
        if (patroni != null) {
            return Launch.asPostgres(List.of("patroni", patroniFile().toString()))
                    .with(Priority.DECIDED_ON);
        }
        return Launch.asPostgres(List.of(programs() + "postgres", "-D", data().toString()))
                .with(small ? Priority.USUAL : Priority.DECIDED_ON);
    }

    /** Whether it answers a client: taking the password counts, refusing one does, too. */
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

    /** SIGINT is PostgreSQL's fast shutdown; Patroni stops its server so by itself. */
    @Override
    public String stopSignal() {
        return patroni == null ? "INT" : "TERM";
    }

    /** Gives the roles this run's passwords; on the first primary, once it runs. */
    public void setPasswords() {
        if (patroni != null) {
            Await.until(name + " to be promoted by Patroni", patience(), this::writable);
        }
        StringBuilder statements = new StringBuilder();
        for (Role role : Role.values()) {
            statements.append(
                    "ALTER ROLE %s PASSWORD '%s';\n".formatted(role.user(), secrets.scram(role)));
        }
        template().psql(sockets().toString(), "postgres", statements.toString());
    }

    /** Runs statements in database postgres as the superuser, over this node's own socket. */
    public void asSuperuser(String statements) {
        template().psql(sockets().toString(), "postgres", statements);
    }

    /** Connects directly to this node, past every pool. */
    public Connection connect(Role role, String database) throws SQLException {
        return connect(role, database, new Properties());
    }

    /** Connects directly to this node, with driver properties that replace the usual ones. */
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

    private String settings() {
        return PostgresSettings.configuration(name, address, sockets())
                + (small ? PostgresSettings.SMALL : "")
                + tls().node(name)
                + new ArchiveRepository(run).settings("");
    }

    /** Where PostgreSQL's own programs are; ends with a slash. */
    String programs() {
        return new PostgresPrograms(run).folder();
    }

    private PostgresTemplate template() {
        return new PostgresTemplate(programs());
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
