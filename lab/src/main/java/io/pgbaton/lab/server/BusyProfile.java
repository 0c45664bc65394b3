package io.pgbaton.lab.server;

import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/**
 * The production settings of a lab that was started with {@code --busy}. They replace those that
 * keep the other labs small and fast.
 */
public record BusyProfile(RunFolder run) {

    /**
     * The WAL segment size of the other labs. A promotion copies the current segment, and each
     * standby creates a new one. With all nodes on one disk, larger segments would dominate the
     * failover time.
     */
    private static final int SMALL_SEGMENT_MEGABYTES = 1;

    private static final int DEFAULT_SEGMENT_MEGABYTES = 16;

    /** {@code wal_level} and {@code min_wal_size} get PostgreSQL's defaults. */
    private static final String SETTINGS =
            """
            wal_level = replica
            shared_buffers = 2GB
            max_wal_size = 8GB
            checkpoint_timeout = 15min
            min_wal_size = 80MB
            """;

    /** Makes the run use the profile, together with the settings that a checkout ships. */
    public void enable(Path checkout, int postgres) {
        String shipped =
                read(checkout.resolve("share/postgresql.conf"))
                        .lines()
                        .filter(line -> postgres > 15 || !line.startsWith("reserved_connections"))
                        .collect(Collectors.joining("\n", "", "\n"));
        RunFolder.writeAtomically(file(), shipped + SETTINGS);
    }

    /** Returns whether the run uses the profile. */
    public boolean enabled() {
        return Files.exists(file());
    }

    /** Returns the lines to append to a node's postgresql.conf; none without the profile. */
    public String settings() {
        return enabled() ? read(file()) : "";
    }

    int segmentMegabytes() {
        return enabled() ? DEFAULT_SEGMENT_MEGABYTES : SMALL_SEGMENT_MEGABYTES;
    }

    private Path file() {
        return run.folder().resolve("busy.conf");
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new LabFailure("cannot read " + file, "Start the lab again.", e);
        }
    }
}
