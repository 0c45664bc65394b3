package io.pgbaton.lab;

import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/**
 * A size-limited tmpfs mounted on a node's directory, for simulating a full disk. It is unmounted
 * when the process that mounted it closes the lab.
 *
 * @param folder the node's directory
 */
public record SmallDisk(Path folder) {
    private static final int MEGABYTES = 1024;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final String FILLER = "filler";
    private static final long PAGE = 4096;
    private static final int BLOCK_BYTES = 1 << 20;

    /** Returns the disk of a node that has already been moved to one. */
    public static SmallDisk of(Lab lab, String node) {
        return new SmallDisk(lab.run().of(lab.node(node).name()));
    }

    /** Moves a node's files to a new size-limited disk, and restarts the node. */
    public static SmallDisk under(Lab lab, String node) {
        SmallDisk disk = of(lab, node);
        Path aside = disk.folder.resolveSibling(node + "-aside");
        lab.stop(node);
        Commands.run("mv", disk.folder.toString(), aside.toString());
        lab.run().make(disk.folder);
        Commands.run(
                "mount",
                "-t",
                "tmpfs",
                "-o",
                "mode=755,size=" + MEGABYTES + "m",
                "pgbaton-" + node,
                disk.folder.toString());
        Commands.run("cp", "-a", aside + "/.", disk.folder.toString());
        Commands.run("rm", "-rf", aside.toString());
        boundWal(disk.folder.resolve("data/postgresql.conf"));
        lab.start(node);
        return disk;
    }

    /**
     * Limits the WAL to about half a gigabyte, including retained segments, so that WAL alone never
     * fills the disk.
     */
    private static void boundWal(Path settings) {
        try {
            Files.writeString(settings, "max_wal_size = 256MB\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new LabFailure("cannot write " + settings, "Is the memory full?", e);
        }
    }

    /**
     * Fills the disk. The servers write and free space at the same time, so the filler file grows
     * until no excess space is observed.
     *
     * @param left the number of bytes to leave free
     */
    public void fill(long left) {
        Await.until(
                "the disk of " + folder.getFileName() + " to be full", TIMEOUT, () -> filled(left));
    }

    private boolean filled(long left) {
        try (FileChannel filler =
                FileChannel.open(
                        folder.resolve(FILLER),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND)) {
            ByteBuffer zeros = ByteBuffer.allocateDirect(BLOCK_BYTES);
            for (long room = room(left); room >= PAGE; room = room(left)) {
                filler.write(zeros.clear().limit((int) Math.min(room, BLOCK_BYTES)));
            }
            return true;
        } catch (IOException e) {
            // Another process used the free space first.
            return false;
        }
    }

    private long room(long left) throws IOException {
        return Files.getFileStore(folder).getUsableSpace() - left;
    }

    /** Frees the space that {@link #fill} used. */
    public void free() {
        Commands.run("rm", "-f", folder.resolve(FILLER).toString());
    }
}
