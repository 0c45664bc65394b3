package io.pgbaton.scheduler.work;

import io.pgbaton.backup.ArchivingPrimary;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.spec.UpgradeClusterFile;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.events.Event;
import io.pgbaton.operations.alerts.AlertBoard;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * A test cluster with backups configured, pg1 as its primary, and a clock that only the test
 * advances.
 */
final class ArchivingCluster {

    static final Instant NOON = Instant.parse("2026-12-20T12:00:00Z");

    private static final String FILE = ClusterFiles.text(2, "pg%d", "pg%d", "  backup: %s\n");

    private final String file;
    final ClusterSpec spec;

    final Topology topology =
            new Topology(
                    new Epoch(4),
                    "pg1",
                    new QuorumRule(new Epoch(4), "pg1", new TreeSet<>(List.of("pg2")), 1),
                    null,
                    2,
                    NOON,
                    "adopted");

    final List<Event> reported = new CopyOnWriteArrayList<>();
    final BackupContext context;
    private volatile Instant now = NOON;
    private ArchivingPrimary primary = ArchivingPrimary.good();

    /** Creates a cluster that is backed up with WAL-G. */
    ArchivingCluster() {
        this("{ engine: wal-g, repository: /etc/wal-g/orders.json }");
    }

    /**
     * Creates a cluster with the given backup configuration.
     *
     * @param backup the backup section of the cluster file
     */
    ArchivingCluster(String backup) {
        file = FILE.formatted(backup);
        spec = ClusterSpecReader.read(file, "the test");
        MemoryStore store = new MemoryStore();
        context =
                new BackupContext(
                        "orders",
                        store,
                        (address, login, timeout) -> primary,
                        new AlertBoard(store, "orders", null, reported::add),
                        reported::add,
                        Path.of("/nowhere"),
                        false,
                        100,
                        () -> now);
    }

    /** Advances the clock, in place of sleeping. */
    synchronized boolean pass(Duration time) {
        now = now.plus(time);
        return true;
    }

    /** Replaces the fake session that answers for pg1. */
    void has(ArchivingPrimary session) {
        primary = session;
    }

    /** Returns a major upgrade to PostgreSQL 18 in which both sides exist. */
    MajorUpgrade upgrade(boolean moved) {
        return new MajorUpgrade(
                "1",
                "ada",
                NOON,
                17,
                18,
                new UpgradeClusterFile(17, 18).file(file),
                "pg2-18",
                "pg1",
                null,
                null,
                moved,
                MajorUpgrade.State.FOLLOWING,
                null,
                null);
    }

    ClusterView view() {
        return view(null);
    }

    /**
     * Returns the cluster state.
     *
     * @param upgrade the major upgrade in progress, or null if there is none
     */
    ClusterView view(@Nullable MajorUpgrade upgrade) {
        return view(spec, null, upgrade);
    }

    /** Returns the cluster state during a switchover from pg1. */
    ClusterView duringSwitchover() {
        return view(
                spec,
                Journal.begin(new Epoch(5), 1, Journal.Kind.SWITCHOVER, "pg1", "requested", NOON),
                null);
    }

    /** Returns the cluster state at the standby site, while pg1's site is the active one. */
    ClusterView atStandbySite() {
        return view(ClusterFiles.atSite("b", ""), null, null);
    }

    private ClusterView view(
            ClusterSpec declared, @Nullable Journal journal, @Nullable MajorUpgrade upgrade) {
        return new ClusterView(
                "orders",
                1,
                declared,
                null,
                null,
                new Versioned<>(topology, 1, 1),
                journal == null ? null : new Versioned<>(journal, 1, 1),
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                upgrade == null ? null : new Versioned<>(upgrade, 1, 1),
                null,
                null);
    }
}
