package io.pgbaton.node;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.process.Subprocess;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Replays the WAL that was written during a long base backup, while receiving the WAL that follows
 * (docs/design/decisions/0162).
 *
 * <p>A standby starts to stream only after it has replayed its local WAL [T15]. Its slot would not
 * advance meanwhile, and would be invalidated at {@code max_slot_wal_keep_size}. So {@code
 * pg_receivewal} uses the slot, and a server that accepts no connections replays in rounds until
 * little WAL is left. That server always stops at a recovery target, and is never promoted. If that
 * server or the receiver fails, the copy is still valid, and the node replays the rest after its
 * start.
 */
record CloneCatchUp(
        Path data, String slot, ClusterSpec.Node source, ClusterSpec spec, PostgresTools tools) {

    /** The share of {@code max_slot_wal_keep_size} that may be left to replay after the start. */
    private static final int RETENTION_DIVISOR = 4;

    /** A later recovery target must be past the end of the previous round. */
    private static final int MIN_SEGMENTS = 3;

    /** Runs its arguments until its input is closed, which also happens if this process dies. */
    private static final String UNTIL_END_OF_INPUT =
            "\"$@\" & read -r _; kill $! 2>/dev/null; wait";

    private static final String SETTINGS =
            "select setting, current_setting('shared_buffers'), current_setting('max_wal_size') from pg_settings where name = 'max_slot_wal_keep_size'";

    void run() {
        String[] settings =
                tools.select(SETTINGS, source, spec).orElse("").strip().split("\\|", -1);
        List<Path> backlog = segmentsIn(wal());
        // Without a limit (-1), the slot is never invalidated.
        if (settings.length != 3 || !settings[0].matches("\\d{1,10}") || backlog.isEmpty()) {
            return;
        }
        try {
            long segmentSize = Files.size(backlog.getFirst());
            long tolerated =
                    Math.max(
                            MIN_SEGMENTS,
                            (Long.parseLong(settings[0]) << 20) / RETENTION_DIVISOR / segmentSize);
            if (backlog.size() > tolerated) {
                replayWhileReceiving(
                        tolerated,
                        segmentSize,
                        List.of(
                                "--shared_buffers=" + settings[1],
                                "--max_wal_size=" + settings[2]));
            }
        } catch (IOException e) {
            throw DataFiles.failure("replay the WAL in", data, e);
        }
    }

    private void replayWhileReceiving(long tolerated, long segmentSize, List<String> sizes)
            throws IOException {
        tools.announce("replaying the WAL that was written during its clone");
        Path incoming = Files.createDirectory(wal().resolve("pgsql_tmp_incoming"));
        Process receiver = startReceiver(incoming);
        try {
            String target = "--recovery_target=immediate";
            int last = Integer.MAX_VALUE;
            while (replayTo(target, sizes)) {
                List<Path> received = segmentsIn(incoming);
                // If the backlog does not shrink, more rounds would not help.
                if (received.size() <= tolerated || received.size() >= last) {
                    break;
                }
                last = received.size();
                moveIntoWal(received);
                target = "--recovery_target_lsn=" + startOf(received.get(last - 2), segmentSize);
            }
        } finally {
            stop(receiver);
        }
        moveIntoWal(segmentsIn(incoming));
        DataFiles.deleteRecursively(incoming);
    }

    /** Starts receiving at the beginning of the segment in which the slot is. */
    private Process startReceiver(Path incoming) throws IOException {
        return new Subprocess(
                        List.of(
                                "sh",
                                "-c",
                                UNTIL_END_OF_INPUT,
                                "sh",
                                tools.program("pg_receivewal"),
                                "--directory=" + incoming,
                                "--slot=" + slot,
                                "--dbname=" + PostgresTools.connection(spec, source),
                                "--status-interval=1",
                                "--no-loop"))
                .outputTo(Redirect.INHERIT)
                .startWithOpenInput();
    }

    private static void stop(Process receiver) throws IOException {
        receiver.getOutputStream().close();
        receiver.onExit().join();
    }

    /**
     * Runs a server until it has reached the target, and returns whether it then shut down cleanly.
     */
    private boolean replayTo(String target, List<String> sizes) throws IOException {
        Path sockets = Files.createTempDirectory("pgbaton");
        Path signal = data.resolve("recovery.signal");
        List<String> command = new ArrayList<>(List.of(tools.program("postgres")));
        command.addAll(SeparateConfiguration.optionsForMovedData(data));
        command.addAll(sizes);
        tools.readControlFile(data)
                .limits()
                .forEach((name, value) -> command.add("--" + name + "=" + value));
        command.addAll(
                List.of(
                        target,
                        "--recovery_target_action=shutdown",
                        "--recovery_target_timeline=current",
                        "--restore_command=exit 1",
                        "--archive_cleanup_command=",
                        "--recovery_min_apply_delay=0",
                        "--hot_standby=off",
                        "--archive_mode=off",
                        "--listen_addresses=",
                        "--unix_socket_directories=" + sockets,
                        "--ssl=off",
                        "--logging_collector=off",
                        "--log_destination=stderr",
                        "--external_pid_file=" + sockets.resolve("pid"),
                        "--hba_file="
                                + Files.writeString(
                                        sockets.resolve("hba"), "local all all reject\n"),
                        "--ident_file=/dev/null"));
        DataFiles.writeAndSync(signal, new byte[0]);
        try {
            return PostgresTools.run(command) && tools.readControlFile(data).isShutDown();
        } finally {
            Files.deleteIfExists(signal);
            Files.deleteIfExists(data.resolve("postmaster.opts"));
            DataFiles.deleteRecursively(sockets);
        }
    }

    /**
     * Moves complete segments into place. The first replaces the incomplete last one of the base
     * backup.
     */
    private void moveIntoWal(List<Path> segments) throws IOException {
        for (Path segment : segments) {
            Files.move(
                    segment, wal().resolve(segment.getFileName()), StandardCopyOption.ATOMIC_MOVE);
        }
        DataFiles.sync(wal());
    }

    private static Lsn startOf(Path segment, long segmentSize) {
        String name = String.valueOf(segment.getFileName());
        return new Lsn(
                (Long.parseLong(name.substring(8, 16), 16) << 32)
                        + Long.parseLong(name.substring(16), 16) * segmentSize);
    }

    private static List<Path> segmentsIn(Path directory) {
        return new WalDirectory(directory).segments().stream().sorted().toList();
    }

    private Path wal() {
        return data.resolve("pg_wal");
    }
}
