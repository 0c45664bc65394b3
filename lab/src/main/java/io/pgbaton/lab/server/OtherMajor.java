package io.pgbaton.lab.server;

import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.RunFolder;
import java.nio.file.Path;

/**
 * Prepares a node's host for a major upgrade, as a DBA would. The next version's programs are
 * installed, and its configuration is outside its future data directory, as on Debian.
 *
 * @param node the node whose host is prepared
 * @param version the new major version
 */
public record OtherMajor(PostgresServer node, int version) {

    private static final int PORT = 5433;

    /** Prepares for the newest version. */
    public OtherMajor(PostgresServer node) {
        this(node, PostgresPrograms.NEXT);
    }

    /** Returns pgbaton's name for the new server. */
    public String name() {
        return node.name() + "-" + version;
    }

    /** Writes the new server's configuration files. */
    public void configure() {
        RunFolder run = node.run();
        Path directory = run.make(run.of(name()));
        Path sockets = directory.resolve("sockets");
        Commands.run(
                "install",
                "-d",
                "-m",
                "755",
                "-o",
                "postgres",
                "-g",
                "postgres",
                sockets.toString());
        RunFolder.writeAtomically(
                directory.resolve("pg_hba.conf"),
                PostgresSettings.access(new PostgresTls(run).demanded()));
        RunFolder.writeAtomically(
                directory.resolve("postgresql.conf"),
                PostgresSettings.configuration(name(), node.address(), sockets)
                        + """
                        port = %d
                        hba_file = '%s'
                        """
                                .formatted(PORT, directory.resolve("pg_hba.conf"))
                        + new ArchiveRepository(run).settings("-" + version));
        Commands.run("chown", "-R", "postgres:postgres", directory.toString());
    }
}
