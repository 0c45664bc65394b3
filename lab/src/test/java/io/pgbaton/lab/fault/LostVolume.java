package io.pgbaton.lab.fault;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.host.Commands;
import java.nio.file.Files;
import java.nio.file.Path;

/** The loss of a stopped node's data directory. */
public final class LostVolume {

    private LostVolume() {}

    /**
     * Deletes the data. The configuration is kept outside it, as on Debian, so that a base backup
     * does not replace the node's listen address.
     */
    public static void deleteData(Lab lab, String node) {
        Path home = lab.run().of(node);
        if (Files.notExists(home.resolve("postgresql.conf"))) {
            Commands.run(
                    "cp", "-p", home.resolve("data/postgresql.conf").toString(), home.toString());
        }
        Commands.run("rm", "-r", home.resolve("data").toString());
    }
}
