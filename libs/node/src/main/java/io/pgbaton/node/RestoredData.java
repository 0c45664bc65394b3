package io.pgbaton.node;

import io.pgbaton.backup.plan.RunningCluster;
import io.pgbaton.backup.restore.InsufficientSpace;
import io.pgbaton.backup.restore.NodeConversion;
import io.pgbaton.backup.restore.Restore;
import io.pgbaton.backup.restore.RestoreGoal;
import io.pgbaton.backup.restore.Restored;
import io.pgbaton.backup.restore.RestoredRoleUpdater;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.cluster.domain.restore.Restoration;
import io.pgbaton.cluster.domain.restore.RestoreResult;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.connect.node.Conninfo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a node's data with data restored to an earlier point in time, and keeps the old data
 * next to it. The restored data gets a promise above all known epochs, and no commit on it
 * completes until the decider finishes the restore.
 *
 * @param secrets the current passwords of pgbaton's roles, as PostgreSQL stores them
 */
record RestoredData(
        DataDirectory directory,
        PostgresTools tools,
        ClusterSpec spec,
        Restoration restoration,
        Supplier<Map<String, String>> secrets) {

    /**
     * The setting that keeps the result until the node reports it, which may be after a restart.
     */
    private static final String RESULT = "pgbaton.restore_result";

    private static final int MEGABYTE = 20;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    /**
     * Restores the data from a backup and the archived WAL. Resumes the work of an interrupted run.
     */
    void restoreFromRepository(Consumer<String> progress) {
        preserveEarlierData();
        Path copy = directory.paths().staging();
        if (!Restore.hasStarted(copy)) {
            directory.replacement().clearStagingDirectory();
        }
        Restore restore = new Restore(spec, goal(), progress);
        Restored restored;
        try {
            restored = restore.restoreTo(copy);
        } catch (InsufficientSpace e) {
            makeRoom(String.valueOf(e.getMessage()));
            restored = restore.restoreTo(copy);
        }
        new RestoredRoleUpdater(spec, secrets, progress).applyTo(restored);
        NodeConversion.convert(copy);
        List<AutoConf.Setting> settings = new ArrayList<>(settings(""));
        settings.add(
                new AutoConf.Setting(
                        RESULT, Json.write(restored.result(tools.readControlFile(copy).system()))));
        directory.replacement().replaceWithStagedCopy();
        directory.working().moveIntoPlace(settings, false, promise());
    }

    private RestoreGoal goal() {
        String system =
                tools.tryReadControlFile(directory.data())
                        .map(ControlFile::system)
                        .filter(found -> !found.isEmpty())
                        .orElse(null);
        String backup = restoration.backup();
        return new RestoreGoal(
                restoration.recoveryTarget(),
                new RunningCluster(restoration.replaced(), system),
                backup == null ? null : new RestoreGoal.Announced(backup, restoration.timeline()),
                true);
    }

    /** Returns what was restored on this node, or null if it is not the source. */
    @Nullable RestoreResult result(String node) {
        return node.equals(restoration.source())
                ? DataFiles.readAutoConf(directory.data())
                        .getJson(RESULT, RestoreResult.class)
                        .orElse(null)
                : null;
    }

    /**
     * Clones a node that already has the restored data.
     *
     * @param from the name of the node to clone
     * @param size the size of its data in bytes; 0 if unknown
     * @param node the name of this node
     */
    void cloneFromNode(String from, long size, String node, Consumer<String> progress) {
        preserveEarlierData();
        ClusterSpec.Node source = spec.nodeOrThrow(from);
        while (!tools.acceptsReplicationRole(source, spec)) {
            progress.accept(
                    "is waiting for "
                            + source.address()
                            + " to accept connections from the replication role; on a new host, check settings"
                            + " that were restored with the backup, such as listen_addresses");
            Wait.sleep(RETRY_DELAY);
        }
        Path copy = directory.replacement().clearStagingDirectory();
        long free = directory.replacement().freeBytes();
        if (free < size) {
            makeRoom(
                    "only %d MB are free next to the old data, but the restored data needs %d MB"
                            .formatted(free >> MEGABYTE, size >> MEGABYTE));
        }
        if (!tools.baseBackup(copy, Volumes.NONE, source, spec)) {
            throw new PreparationException(
                    "the base backup of " + from + " failed; see PostgreSQL's log on this host");
        }
        directory.replacement().replaceWithStagedCopy();
        directory
                .working()
                .moveIntoPlace(
                        settings(Conninfo.of(spec, node, from)), true, restoration.promise());
    }

    private List<AutoConf.Setting> settings(String primary) {
        return List.of(
                new AutoConf.Setting(Restoration.SETTING, restoration.id()),
                new AutoConf.Setting(
                        "synchronous_standby_names", StandbyNames.UNSATISFIABLE.value()),
                new AutoConf.Setting("default_transaction_read_only", "off"),
                new AutoConf.Setting("primary_conninfo", primary),
                new AutoConf.Setting("primary_slot_name", ""));
    }

    /**
     * Returns the restore's promise, raised if necessary above those of the backup and the old
     * data, which etcd may have lost.
     */
    private Promise promise() {
        Promise known = directory.working().promise().max(directory.promise());
        return known.compareTo(restoration.promise()) < 0
                ? restoration.promise()
                : Restoration.promiseAbove(known.epoch());
    }

    /** Preserves the old data that an earlier restore kept, because it may still be needed. */
    private void preserveEarlierData() {
        if (!directory.wasInterrupted()) {
            directory.replacement().archivePreviousData();
        }
    }

    private void makeRoom(String why) {
        if (!restoration.discard()) {
            throw new PreparationException(
                    why
                            + "; free up disk space, or allow deleting the old data: pgbaton restore --discard");
        }
        directory.deletion().deleteDataKeepingOwnFiles();
    }

    /** Returns the size of a data directory in bytes, or 0 if it cannot be read. */
    static long size(Path data) {
        try (Stream<Path> files = Files.walk(data)) {
            return files.mapToLong(RestoredData::length).sum();
        } catch (IOException | UncheckedIOException e) {
            return 0;
        }
    }

    private static long length(Path file) {
        return Files.isRegularFile(file) ? file.toFile().length() : 0;
    }
}
