package io.pgbaton.lab.server;

import static java.nio.file.StandardOpenOption.APPEND;

import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.Machine;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.server.Secrets.Role;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * An initialized data directory, created once for each PostgreSQL version and copied for each node.
 * Copies of a cleanly stopped server form one cluster: the first starts as the primary, and the
 * others stream from it.
 *
 * @param programs the directory of that version's programs, with a trailing slash
 * @param segmentMegabytes the size of a WAL segment
 */
record PostgresTemplate(String programs, int segmentMegabytes) {

    /**
     * Server options for building the template. WAL recycling is off, because this setup load
     * should not leave preallocated segments.
     */
    private static final List<String> OPTIONS =
            List.of("--exit_on_error=on", "--fsync=off", "--wal_recycle=off");

    /**
     * The lowest OID of a user's object (FirstNormalObjectId in PostgreSQL's transam.h). In
     * single-user mode, PostgreSQL continues with the lower OIDs that initdb assigns, and pg_dump
     * and pg_upgrade would then omit the extensions as built-in.
     */
    private static final int FIRST_USER_OID = 16384;

    private static final String ROLES = resource("/io/pgbaton/lab/roles.sql") + grants();

    /** Copies the template to a node's data directory. */
    void copyTo(Path data) {
        Commands.run("cp", "-a", "--reflink=auto", ready().toString(), data.toString());
    }

    private Path ready() {
        String version = Commands.run(programs + "postgres", "--version").strip();
        String recipe = version + segmentMegabytes + FIRST_USER_OID + OPTIONS + ROLES;
        String key = Integer.toHexString(recipe.hashCode());
        Path template = RunFolder.DATA.resolve("postgres-" + key);
        synchronized (PostgresTemplate.class) {
            if (!Files.isDirectory(template)) {
                build(template);
            }
        }
        return template;
    }

    private void build(Path template) {
        Path work = RunFolder.DATA.resolve("postgres.new-" + ProcessHandle.current().pid());
        String data = work.resolve("data").toString();
        Commands.run("rm", "-rf", work.toString());
        Commands.run("install", "-d", "-m", "700", work.toString());
        Machine.giveToPostgres(work);
        try {
            asPostgres(
                    programs + "initdb",
                    "--pgdata=" + data,
                    "--username=postgres",
                    "--encoding=UTF8",
                    "--locale=C.UTF-8",
                    "--data-checksums",
                    "--wal-segsize=" + segmentMegabytes,
                    "--auth-local=peer",
                    "--auth-host=scram-sha-256",
                    "--no-sync");
            asPostgres(programs + "pg_resetwal", "--next-oid=" + FIRST_USER_OID, data);
            Files.writeString(Path.of(data, "pg_ident.conf"), LocalSocket.userMap(), APPEND);
            execute(data, ROLES);
            execute(data, "CREATE DATABASE orders OWNER app;\n");
            Commands.run("sync", "-f", data);
            Files.move(work.resolve("data"), template);
        } catch (FileAlreadyExistsException e) {
            // Another lab created the template meanwhile. The same name means the same content.
        } catch (IOException e) {
            throw new LabFailure(
                    "cannot create the database template: " + e, "Is the disk full?", e);
        } finally {
            Commands.run("rm", "-rf", work.toString());
        }
    }

    /**
     * Runs statements in single-user mode. A server would belong to none of the lab's process
     * groups, and would keep running after Ctrl-C.
     */
    private void execute(String data, String statements) {
        List<String> command =
                new ArrayList<>(List.of(programs + "postgres", "--single", "-j", "-D", data));
        command.addAll(OPTIONS);
        command.add("postgres");
        Commands.runAsPostgres(statements, command);
    }

    private static void asPostgres(String... command) {
        Commands.runAsPostgres("", List.of(command));
    }

    /** Returns the grants for pgbaton's roles, from the same scripts that users run. */
    private static String grants() {
        return (resource("/io/pgbaton/share/grants.sql")
                        + resource("/io/pgbaton/share/grants-backup.sql"))
                .replace("${control}", Role.CONTROL.user())
                .replace("${monitor}", Role.MONITOR.user())
                .replace("${replication}", Role.REPLICATION.user());
    }

    private static String resource(String name) {
        try (InputStream stream = PostgresTemplate.class.getResourceAsStream(name)) {
            if (stream == null) {
                throw new IllegalStateException("resource " + name + " is missing");
            }
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
