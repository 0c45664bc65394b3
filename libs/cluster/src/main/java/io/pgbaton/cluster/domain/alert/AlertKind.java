package io.pgbaton.cluster.domain.alert;

import java.util.Collection;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The catalogue of all alerts. Users' routing rules depend on the {@link #label}, so a constant is
 * never renamed. Events and etcd hold the label, which may also be one of a later version.
 */
public enum AlertKind {
    // Nodes and replication
    NO_WRITES,
    WRITES_UNPROVEN,
    DEGRADED,
    STANDBY_MISSING,
    STANDBY_BEHIND,
    NO_SUCCESSOR,
    NODE_NOT_SEEN,
    NODE_SLOW,
    STRAY_PRIMARY,
    UNIDENTIFIED_SERVER,
    DUPLICATE_STANDBY,
    RESTART_NEEDED,
    PARAMETER_DRIFT,
    GRANTS_MISSING,
    NOT_READY,
    UPGRADE_BEHIND,

    // Verdicts on the primary that do not lead to a failover at once
    DISK_FULL,
    READ_ONLY,
    NO_LOGINS,

    // Refusals that last, or wait for an operator
    ON_HOLD,
    NOT_AUTOMATIC,
    FLEET_BUDGET,
    TOO_FEW_REVOKED,
    TOO_FEW_REACHABLE,
    MONITOR_BLIND,
    MAY_LOSE_COMMITS,
    NO_CANDIDATE,
    BEST_NOT_PROMOTABLE,
    CANDIDATE_LOST,
    PROMOTION_SLOW,
    WAITING_FOR_PRIMARY,
    WAITING_FOR_REPLAY,
    NOT_ADOPTABLE,
    ETCD_BEHIND,
    SITE_WAITS,
    SWITCHOVER_REFUSED,
    FAILOVER_REFUSED,
    SWITCHOVER_GIVEN_UP,

    // Pools and Kubernetes Services
    POOL_DOWN,
    POOL_SHUT,
    POOL_PAUSED,
    POOL_NOT_FOLLOWING,
    DOORS_NOT_KEPT,

    // pgbaton's services, Kafka and etcd
    MONITOR_MISSING,
    MONITOR_OVERLOADED,
    COORDINATOR_MISSING,
    CONFIGURATOR_MISSING,
    GATEWAY_MISSING,
    NO_DECIDER,
    STATUS_UNKNOWN,
    KAFKA_AWAY,
    ETCD_MEMBER_MISSING,
    ETCD_LEARNER,
    ETCD_FULL,
    ETCD_CORRUPT,
    ETCD_AWAY,
    ETCD_LOST,

    // Two sites
    SITE_BEHIND,
    SITE_SILENT,
    TWO_SITES_SERVE,
    SITE_LOST_COMMITS,

    // Patroni
    LEADER_UNPROVEN,
    MIGRATION_UNFINISHED,
    PATRONI_RUNNING,

    // Backups
    BACKUP_FAILED(Page.BACKUPS),
    DRILL_FAILED(Page.BACKUPS),
    WAL_MISSING(Page.BACKUPS),
    WAL_CHECK_FAILED(Page.BACKUPS),
    ARCHIVE_BEHIND(Page.BACKUPS),
    ARCHIVE_NOT_GRANTED(Page.BACKUPS),
    NO_BACKUP_SCHEDULER(Page.BACKUPS);

    /** The pages of the manual that describe alerts. */
    public enum Page {
        ALERTS("refusals.md", "reference/alerts.md"),
        BACKUPS("backups.md", "operate/backups.md");

        /** The operator and the deciders of released versions recognize alerts by this name. */
        private final String file;

        private final String path;

        Page(String file, String path) {
            this.file = file;
            this.path = path;
        }

        /** Returns the section that a stored alert's runbook refers to, relative to docs/. */
        public static String locate(String runbook) {
            return Stream.of(values())
                    .filter(page -> runbook.startsWith(page.file))
                    .map(page -> page.path + runbook.substring(page.file.length()))
                    .findFirst()
                    .orElse(runbook);
        }

        /** Returns whether a stored alert refers to this page. */
        public boolean describes(FiringAlert alert) {
            return alert.runbook().startsWith(file);
        }
    }

    private final Page page;

    AlertKind() {
        this(Page.ALERTS);
    }

    AlertKind(Page page) {
        this.page = page;
    }

    /** Returns the alert's name, such as {@code no-writes}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the alert's section of the manual, as it is stored; see {@link Page#locate}. */
    public String runbook() {
        return page.file + "#" + label();
    }

    /** Returns whether a stored alert is of one of these kinds. */
    public static boolean anyMatches(Collection<AlertKind> kinds, FiringAlert alert) {
        return kinds.stream().anyMatch(kind -> kind.matches(alert));
    }

    /** Returns whether a stored alert is of this kind. */
    public boolean matches(FiringAlert alert) {
        return label().equals(alert.alert());
    }
}
