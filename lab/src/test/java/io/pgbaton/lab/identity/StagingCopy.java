package io.pgbaton.lab.identity;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A copy of a node, such as one kept for staging: a base backup with the same system identifier,
 * markers, promise and passwords. The copy runs outside the lab's hosts until it is closed.
 */
public final class StagingCopy implements AutoCloseable {

    /** An address that no lab host uses. */
    public static final String ADDRESS = "127.0.0.19";

    private final Lab lab;
    private final Path directory;

    /** Takes the base backup. */
    public StagingCopy(Lab lab, String of) {
        this.lab = lab;
        this.directory = lab.run().of("staging");
        Commands.run("install", "-d", "-o", "postgres", "-g", "postgres", directory.toString());
        run(
                "pg_basebackup",
                "--pgdata=" + data(),
                "--host=" + lab.node(of).address(),
                "--username=" + Secrets.Role.REPLICATION.user(),
                "--checkpoint=fast",
                "--no-sync");
    }

    /** Starts the copy as a primary that commits without standbys, on its source's timeline. */
    public StagingCopy startAsPrimary(String address) {
        return start(address, "-c synchronous_standby_names= -c primary_conninfo=");
    }

    /** Starts the copy, and promotes it to a new timeline. */
    public StagingCopy startPromoted(String address) {
        Commands.run("touch", data() + "/standby.signal");
        startAsPrimary(address);
        run("pg_ctl", "--pgdata=" + data(), "promote", "--wait");
        return this;
    }

    /** Starts the copy of a standby with that standby's connection settings, and no slot. */
    StagingCopy startStreaming(String address) {
        Commands.run("touch", data() + "/standby.signal");
        return start(address, "-c primary_slot_name=");
    }

    /**
     * Starts the copy as a standby that streams from a node under the given name, without a slot.
     */
    public void startAsStandbyOf(PostgresServer node, String name) {
        Commands.run("touch", data() + "/standby.signal");
        start(
                ADDRESS,
                "-c primary_slot_name= -c 'primary_conninfo=host=%s user=%s application_name=%s'"
                        .formatted(node.address(), Secrets.Role.REPLICATION.user(), name));
    }

    /** Runs statements in database orders as the superuser, and returns their rows. */
    public String execute(String statements) {
        return run(
                        "psql",
                        "--no-psqlrc",
                        "-Atq",
                        "--host=" + directory,
                        "--dbname=orders",
                        "--command=" + statements)
                .strip();
    }

    private StagingCopy start(String address, String options) {
        run(
                "pg_ctl",
                "--pgdata=" + data(),
                "start",
                "--wait",
                "--log=" + directory.resolve("log"),
                "--options=-c listen_addresses=%s -c unix_socket_directories=%s -c fsync=off %s"
                        .formatted(address, directory, options));
        return this;
    }

    /**
     * Returns a snapshot of the settings and rows that pgbaton or a client would change on the
     * copy.
     */
    public String state() {
        return run(
                        "psql",
                        "--no-psqlrc",
                        "-At",
                        "--host=" + directory,
                        "--dbname=orders",
                        "--command=select count(*) from pgbaton_load")
                + run(
                        "psql",
                        "--no-psqlrc",
                        "-At",
                        "--host=" + directory,
                        "--dbname=postgres",
                        "--command=select max(at) from pgbaton.heartbeat")
                + Commands.run("cat", data() + "/postgresql.auto.conf");
    }

    private String data() {
        return directory.resolve("data").toString();
    }

    private String run(String program, String... arguments) {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "env",
                                "HOME=/var/lib/postgresql",
                                "PGPASSFILE=" + new Secrets(lab.run()).passFile(),
                                lab.programs().folder() + program));
        command.addAll(List.of(arguments));
        return Commands.runAsPostgres("", command);
    }

    @Override
    public void close() {
        if (Files.exists(Path.of(data(), "postmaster.pid"))) {
            run("pg_ctl", "--pgdata=" + data(), "stop", "--mode=immediate");
        }
        Commands.run("rm", "-rf", directory.toString());
    }
}
