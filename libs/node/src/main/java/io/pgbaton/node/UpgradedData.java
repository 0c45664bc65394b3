package io.pgbaton.node;

import io.pgbaton.backup.BackupException;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.domain.upgrade.UpgradeProgress;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Parameters;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.connect.node.Conninfo;
import io.pgbaton.operations.upgrade.SideReplication;
import io.pgbaton.operations.upgrade.UpgradeRefused;
import io.pgbaton.operations.upgrade.UpgradedCopy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Creates the new major version's data and installs it as a node's data directory. The server is
 * read-only by default, so that no client writes to it by mistake before the switchover.
 *
 * @param spec the cluster file of the side that the data is copied from
 */
record UpgradedData(
        DataDirectory directory, PostgresTools tools, ClusterSpec spec, MajorUpgrade majorUpgrade) {

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final int RETRY_SECONDS = 60;

    /** Takes a base backup of a node of the active side. */
    void copy(ClusterSpec.Node source, Consumer<String> progress) {
        ClusterSpec.Node primary = spec.nodeOrThrow(majorUpgrade.publisher());
        awaitAccess(primary, progress);
        awaitAccess(source, progress);
        tools.recreateSlot(SideReplication.COPY_SLOT, true, primary, spec);
        progress.accept("is cloning " + source.name());
        take(source);
    }

    /**
     * Upgrades the base backup with {@code pg_upgrade}, and replaces the node's data with the
     * result.
     */
    void upgrade(MajorUpgrade slots, int port, Consumer<String> progress) {
        Path copy = directory.paths().staging();
        UpgradedCopy upgraded =
                new UpgradedCopy(
                        copy,
                        directory.replacement().clearUpgradeOutputDirectory(),
                        majorUpgrade.to());
        progress.accept("is replaying the WAL written since the base backup");
        UpgradedCopy.Replayed replayed =
                upgraded.replay(
                        Conninfo.forReplicationLogin(spec, majorUpgrade.publisher())
                                + " dbname=postgres",
                        SideReplication.COPY_SLOT,
                        Objects.requireNonNull(slots.end()),
                        spec.credentials().control().user());
        while (!tryPgUpgrade(upgraded, replayed, progress)) {
            // Clear the output directory and retry: the operator may install what this host lacks.
            directory.replacement().clearUpgradeOutputDirectory();
        }
        directory.replacement().replaceStagingWithUpgradeOutput();
        directory.replacement().archivePreviousData();
        directory.replacement().replaceWithStagedCopy();
        List<AutoConf.Setting> settings = new ArrayList<>(settings("", port));
        // The standbys' short timeout would also apply to the subscriptions of this server.
        settings.add(
                new AutoConf.Setting("wal_receiver_timeout", Parameters.PRIMARY_RECEIVER_TIMEOUT));
        directory.working().moveIntoPlace(settings, false, Promise.NONE);
    }

    /**
     * Runs {@code pg_upgrade} and returns whether it accepted the copy. If not, reports the reason
     * and waits a minute before returning.
     */
    private boolean tryPgUpgrade(
            UpgradedCopy upgraded, UpgradedCopy.Replayed replayed, Consumer<String> progress) {
        progress.accept(
                "is being upgraded from PostgreSQL %d to %d"
                        .formatted(majorUpgrade.from(), majorUpgrade.to()));
        try {
            upgraded.upgrade(replayed);
            return true;
        } catch (UpgradeRefused e) {
            progress.accept(
                    UpgradeProgress.STUCK
                            + e.getMessage()
                            + "; install what is missing on this host, or run pgbaton major-upgrade cancel, fix the problem in the cluster and start again");
            for (int i = 0; i < RETRY_SECONDS; i++) {
                sleepBriefly();
            }
            return false;
        } catch (IOException e) {
            throw new BackupException(
                    "cannot upgrade " + upgraded.copy() + ": " + e.getMessage(), e);
        }
    }

    /** Clones the first node of the new side, and configures the clone as its standby. */
    void cloneFirstNode(ClusterSpec.Node first, String node, Consumer<String> progress) {
        awaitAccess(first, progress);
        progress.accept("is cloning " + first.name());
        take(first);
        directory.replacement().archivePreviousData();
        directory.replacement().replaceWithStagedCopy();
        directory
                .working()
                .moveIntoPlace(
                        settings(
                                Conninfo.of(spec, node, first.name()),
                                spec.nodeOrThrow(node).port()));
    }

    private void take(ClusterSpec.Node source) {
        if (!tools.baseBackup(
                directory.replacement().clearStagingDirectory(), Volumes.NONE, source, spec)) {
            throw new PreparationException(
                    "the base backup of "
                            + source.name()
                            + " failed; see PostgreSQL's log on this host and on "
                            + source.name());
        }
    }

    private void awaitAccess(ClusterSpec.Node source, Consumer<String> progress) {
        while (!tools.acceptsReplicationRole(source, spec)) {
            progress.accept(
                    "is waiting for "
                            + source.address()
                            + " to accept connections from the replication role (see its server log)");
            sleepBriefly();
        }
    }

    /**
     * Waits for about a second.
     *
     * @throws BackupException if the work was canceled, which interrupts the thread
     */
    static void sleepBriefly() {
        if (Thread.currentThread().isInterrupted()) {
            throw new BackupException("the upgrade was canceled");
        }
        Wait.sleep(RETRY_DELAY);
    }

    private List<AutoConf.Setting> settings(String primary, int port) {
        return List.of(
                new AutoConf.Setting(MajorUpgrade.SETTING, majorUpgrade.id()),
                new AutoConf.Setting("port", Integer.toString(port)),
                new AutoConf.Setting("synchronous_standby_names", StandbyNames.EMPTY.value()),
                new AutoConf.Setting("default_transaction_read_only", "on"),
                new AutoConf.Setting("primary_conninfo", primary),
                new AutoConf.Setting("primary_slot_name", ""));
    }
}
