package io.pgbaton.lab.server;

import io.pgbaton.lab.host.LabFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The location of a node's configuration files.
 *
 * @param separate whether they are next to the data directory instead of in it, as on Debian
 */
record ConfigurationFiles(Path data, boolean separate) {

    /** Writes postgresql.conf and pg_hba.conf. The data directory must exist. */
    void write(String settings, String access) {
        try {
            Files.writeString(file("pg_hba.conf"), access);
            Files.writeString(file("postgresql.conf"), settings + locations());
            if (separate) {
                moveOut();
            }
        } catch (IOException e) {
            throw new LabFailure("cannot configure " + data + ": " + e, "Is the disk full?", e);
        }
    }

    /** Returns the server's options that name the data directory and the configuration. */
    List<String> serverOptions() {
        return separate
                ? List.of("-D", data.toString(), "-c", "config_file=" + file("postgresql.conf"))
                : List.of("-D", data.toString());
    }

    private void moveOut() throws IOException {
        Files.deleteIfExists(data.resolve("postgresql.conf"));
        Files.deleteIfExists(data.resolve("pg_hba.conf"));
        if (Files.notExists(file("pg_ident.conf"))) {
            Files.move(data.resolve("pg_ident.conf"), file("pg_ident.conf"));
        }
    }

    private String locations() {
        return separate
                ? "data_directory = '%s'\nhba_file = '%s'\nident_file = '%s'\n"
                        .formatted(data, file("pg_hba.conf"), file("pg_ident.conf"))
                : "";
    }

    private Path file(String name) {
        return separate ? data.resolveSibling(name) : data.resolve(name);
    }
}
