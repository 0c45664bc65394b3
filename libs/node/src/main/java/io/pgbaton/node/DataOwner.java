package io.pgbaton.node;

import io.pgbaton.connect.process.Subprocess;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * The user and group that own a data directory. Debian's systemd unit runs {@code ExecStartPre}
 * commands as root, but PostgreSQL's programs refuse to run as root, and the server cannot read
 * files that root creates. The command therefore switches to this owner.
 */
record DataOwner(int user, int group) {

    /**
     * Returns the owner of a data directory, or of its parent if the directory does not exist yet.
     */
    static DataOwner of(Path data) {
        Path parent = data.getParent();
        Path there = Files.exists(data) || parent == null ? data : parent;
        try {
            return new DataOwner(
                    (int) Files.getAttribute(there, "unix:uid"),
                    (int) Files.getAttribute(there, "unix:gid"));
        } catch (IOException e) {
            throw new PreparationException("cannot determine the owner of " + there + ": " + e, e);
        }
    }

    /**
     * Runs this process's command line again as the owner and returns its exit status. Does nothing
     * and returns empty unless this process runs as root and the data belongs to another user.
     */
    OptionalInt rerunAsOwner() {
        try {
            if (user == 0 || !Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0)) {
                return OptionalInt.empty();
            }
            List<String> command =
                    new ArrayList<>(
                            List.of(
                                    "setpriv",
                                    "--reuid=" + user,
                                    "--regid=" + group,
                                    "--init-groups",
                                    "--"));
            String own = Files.readString(Path.of("/proc/self/cmdline"), StandardCharsets.UTF_8);
            command.addAll(List.of(own.split("\0")));
            // libpq searches HOME for certificates, and fails if it cannot read that directory.
            Process again =
                    new Subprocess(command)
                            .withoutVariables("HOME"::equals)
                            .inputFrom(Redirect.INHERIT)
                            .outputTo(Redirect.INHERIT)
                            .errorsTo(Redirect.INHERIT)
                            .start();
            try (StopDelay _ = new StopDelay(again.toHandle()::destroy)) {
                return OptionalInt.of(Subprocess.await(again));
            }
        } catch (IOException e) {
            throw new PreparationException(
                    "cannot switch to the user that owns the data directory: "
                            + e
                            + "; run the command as that user",
                    e);
        } catch (InterruptedException e) {
            throw PostgresTools.interrupted(e);
        }
    }
}
