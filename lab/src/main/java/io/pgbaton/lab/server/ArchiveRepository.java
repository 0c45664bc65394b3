package io.pgbaton.lab.server;

import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.RunFolder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;

/**
 * A pgBackRest or WAL-G repository, as on a share that all hosts have mounted. Also provides its
 * configuration files, certificates, and the nodes' archiving script. A lab has a repository if
 * this directory exists.
 */
public record ArchiveRepository(RunFolder run) {

    /**
     * The schedule of a lab's backups: daily, beginning in about twelve hours. At a fixed time of
     * day, a scheduled backup would interfere with whichever test or demo is running then.
     */
    public static final String SCHEDULE =
            "0 %d * * *".formatted(LocalTime.now(ZoneOffset.UTC).plusHours(12).getHour());

    /** The common name of the client certificate that the nodes' pgBackRest servers accept. */
    private static final String CLIENT = "pgbaton";

    private static final String CERTIFICATES =
            """
            set -eu
            cd "$1"
            openssl req -x509 -newkey rsa:2048 -nodes -days 3650 -subj /CN=lab -keyout ca.key -out ca.crt
            for name in nodes %1$s; do
                openssl req -newkey rsa:2048 -nodes -subj /CN=$name -keyout $name.key -out $name.csr
                printf 'subjectAltName=IP:127.0.0.11,IP:127.0.0.12,IP:127.0.0.13,IP:127.0.0.14,IP:127.0.0.15,IP:%2$s' >extensions
                openssl x509 -req -in $name.csr -CA ca.crt -CAkey ca.key -CAcreateserial -days 3650 \\
                    -extfile extensions -out $name.crt
            done
            chmod 600 ./*.key
            mkdir repository
            chown -R postgres:postgres .
            """
                    .formatted(CLIENT, S3Server.ADDRESS);

    /** The pgBackRest settings that all hosts have in common. */
    private static final String SHARED =
            """
            [global]
            log-level-file=off
            compress-type=zst
            process-max=4
            lock-path=%1$s/lock-%2$s
            """;

    private static final String NODES =
            """
            tls-server-cert-file=%1$s/nodes.crt
            tls-server-key-file=%1$s/nodes.key
            tls-server-ca-file=%1$s/ca.crt
            tls-server-auth=%2$s=*
            """;

    private static final String CLIENTS =
            """
            pg1-host-config=%1$s/nodes.conf
            pg1-host-cert-file=%1$s/%2$s.crt
            pg1-host-key-file=%1$s/%2$s.key
            pg1-host-ca-file=%1$s/ca.crt
            """;

    /**
     * The options for parallel archiving. The nodes share a configuration file, but each needs its
     * own directories.
     */
    private static final String ASYNCHRONOUS =
            "--archive-async --pg1-path=$PWD --spool-path=$PWD/../spool --lock-path=$PWD/../spool";

    private static final String WAL_G = "wal-g.json";

    /**
     * Creates an empty repository for pgBackRest.
     *
     * @param s3 whether to store it in the bucket of the lab's S3 server instead of a directory
     */
    public void create(boolean s3) {
        run.make(folder());
        Commands.run("sh", "-c", CERTIFICATES, "certificates", folder().toString());
        String place =
                s3 ? new S3Server(this, run).settings() : "repo1-path=%s%n".formatted(files());
        write(
                "nodes.conf",
                SHARED.formatted(folder(), "nodes") + place + NODES.formatted(folder(), CLIENT));
        write(
                "pgbackrest.conf",
                SHARED.formatted(folder(), "scheduler")
                        + place
                        + CLIENTS.formatted(folder(), CLIENT));
        writeScript();
    }

    /** Creates an empty repository for WAL-G. */
    public void createForWalG() {
        run.make(folder());
        run.make(files());
        Commands.run("chown", "postgres:postgres", files().toString());
        write(
                WAL_G,
                "{ \"WALG_FILE_PREFIX\": \"%s\", \"WALG_PG_WAL_SIZE\": \"%s\" }%n"
                        .formatted(files(), new BusyProfile(run).segmentMegabytes()));
        writeScript();
    }

    private boolean walG() {
        return Files.exists(folder().resolve(WAL_G));
    }

    private void writeScript() {
        try (InputStream script =
                ArchiveRepository.class.getResourceAsStream("/io/pgbaton/share/pgbaton-archive")) {
            write("pgbaton-archive", new String(script.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new LabFailure("cannot read pgbaton-archive", "Build it again.", e);
        }
        Commands.run("chmod", "755", folder().resolve("pgbaton-archive").toString());
    }

    /** Returns whether this lab has a repository. */
    public boolean exists() {
        return Files.isDirectory(folder());
    }

    /**
     * Returns the archiving settings for a node's postgresql.conf, or an empty string if there is
     * no repository.
     *
     * @param side the stanza suffix for the new side of a major upgrade, otherwise empty; not
     *     supported with WAL-G
     */
    String settings(String side) {
        return exists()
                ? """
                archive_mode = on
                archive_timeout = 30s
                archive_command = '%s/pgbaton-archive "%%p" %s'
                """
                        .formatted(
                                folder(),
                                walG() ? walPush() : archivePush(side) + " " + ASYNCHRONOUS)
                : "";
    }

    /** Returns the archiving settings of Patroni's nodes, which call pgBackRest directly. */
    String settingsForPatroni() {
        return exists()
                ? "archive_mode = on\narchive_timeout = 30s\narchive_command = '%s $PWD/%%p'\n"
                        .formatted(archivePush(""))
                : "";
    }

    /** Creates the stanza from a stopped node's data, for a cluster without a backup section. */
    void createStanza(Path data) {
        Commands.runAsPostgres(
                "",
                List.of(
                        "pgbackrest",
                        "--config=" + nodesFile(),
                        "--stanza=orders",
                        "--pg1-path=" + data,
                        "--no-online",
                        "stanza-create"));
    }

    private String archivePush(String side) {
        return "pgbackrest --config=%s --stanza=orders%s archive-push".formatted(nodesFile(), side);
    }

    private String walPush() {
        return "wal-g --config=" + folder().resolve(WAL_G) + " wal-push";
    }

    /**
     * Returns the pg_hba.conf line for WAL-G, which copies over the replication protocol, or an
     * empty string without WAL-G.
     */
    String access() {
        return walG()
                ? "host replication %s 127.0.0.0/8 scram-sha-256%n"
                        .formatted(Secrets.Role.CONTROL.user())
                : "";
    }

    /**
     * Returns the backup section of the cluster file, or an empty string if there is no repository.
     */
    public String section() {
        return exists()
                ? "  backup: { engine: %s, repository: %s, schedule: \"%s\", keep: 3 }\n"
                        .formatted(
                                walG() ? "wal-g" : "pgbackrest",
                                folder().resolve(walG() ? WAL_G : "pgbackrest.conf"),
                                SCHEDULE)
                : "";
    }

    /** Returns the directory of the repository's files. */
    public Path files() {
        return folder().resolve("repository");
    }

    /** Returns the certificate of the CA that signed the repository's certificates. */
    Path authority() {
        return folder().resolve("ca.crt");
    }

    /** Returns the server certificate, which is valid for the nodes and the S3 server. */
    Path certificate() {
        return folder().resolve("nodes.crt");
    }

    Path key() {
        return folder().resolve("nodes.key");
    }

    Path nodesFile() {
        return folder().resolve("nodes.conf");
    }

    private Path folder() {
        return run.of("repository");
    }

    private void write(String file, String text) {
        RunFolder.writeAtomically(folder().resolve(file), text);
    }
}
